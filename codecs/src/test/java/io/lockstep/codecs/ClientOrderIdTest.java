package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class ClientOrderIdTest {
    @Test
    void shouldFitTheVenuesRulesAndReadBack() {
        final ClientOrderId greatest = new ClientOrderId(1_295, 65_534, Long.MAX_VALUE, 65_535);
        assertThat(greatest.text()).matches("^[\\.A-Z\\:/a-z0-9_-]{1,36}$");
        assertThat(ClientOrderId.parse(greatest.text())).isEqualTo(greatest);
        final ClientOrderId usual = new ClientOrderId(1, 3, 36, 2);
        assertThat(usual.text()).isEqualTo("L-1-3-10-2");
        assertThat(ClientOrderId.parse("L-1-3-10-2")).isEqualTo(usual);
    }

    /** Users' scripts parse these ids, so their format is a released interface. */
    @Test
    void shouldKeepTheReleasedFormat() {
        assertThat(new ClientOrderId(1, 3, 36, 2, 0).text()).isEqualTo("L-1-3-10-2-0");
        assertThat(new ClientOrderId(35, 36, 1_295, 10, 65_535).text()).isEqualTo("L-z-10-zz-a-1ekf");
        assertThat(new ClientOrderId(1, 3, 36, 2, 65_534).text()).isEqualTo("L-1-3-10-2-1eke");
    }

    @Test
    void shouldCarryEveryOwnerWithinOkxsLength() {
        for (int owner = ClientOrderId.NO_OWNER; owner <= 65_535; owner++) {
            final ClientOrderId id = new ClientOrderId(1_295, 65_534, 1L << 53, 65_535, owner);
            assertThat(id.text()).hasSizeLessThanOrEqualTo(32);
            assertThat(ClientOrderId.parse(id.text())).isEqualTo(id);
        }
    }

    @Test
    void shouldKnowWhatIsNotOurs() {
        for (String other : new String[] {
            "",
            "web_1234",
            "autoclose-123",
            "L-1-2-3",
            "L-1-2-3-4-5-6",
            "L-1-2-3-4-",
            "L-1-2-3-4-1ekg",
            "x-L-1-2-3-4",
            "L-?-2-3-4",
            "L----",
            "L-1-2-zzzzzzzzzzzzz-4"
        }) {
            assertThat(ClientOrderId.isOurs(other)).as(other).isFalse();
        }
        assertThatThrownBy(() -> ClientOrderId.parse("L-1-?-3-4")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ClientOrderId.parse("L-zzz-1-3-4")).isInstanceOf(IllegalArgumentException.class);
    }
}
