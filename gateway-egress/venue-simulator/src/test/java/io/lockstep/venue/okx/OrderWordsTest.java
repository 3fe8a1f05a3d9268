package io.lockstep.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.request.Parameters;
import org.junit.jupiter.api.Test;

final class OrderWordsTest {
    private static final long NOW_MS = 1_798_054_125_277L;

    /** The venue's ledger has until when an order was good, also of those that came too late. */
    @Test
    void shouldWriteDownTheExpiryOfWhatIsLate() throws Refusal {
        final Parameters late = new Parameters();
        assertThat(OrderWords.isLate("1798054125237", NOW_MS, late)).isTrue();
        assertThat(late.find("recvWindow")).isEqualTo("-40");
    }
}
