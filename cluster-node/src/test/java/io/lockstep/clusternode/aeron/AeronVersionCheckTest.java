package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class AeronVersionCheckTest {
    @Test
    void shouldAcceptTheLibrariesOfThisBuild() {
        assertThatCode(AeronVersionCheck::requireSupported).doesNotThrowAnyException();
    }

    @Test
    void shouldRejectOneLibraryOfAnotherVersion() {
        assertThatThrownBy(() -> AeronVersionCheck.requireSupported(List.of(AeronVersionCheck.SUPPORTED, "1.51.1")))
                .hasMessageContainingAll("Aeron 1.51.1", "ops/docs/development/aeron.md");
    }
}
