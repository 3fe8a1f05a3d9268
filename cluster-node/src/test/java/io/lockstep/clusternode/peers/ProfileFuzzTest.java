package io.lockstep.clusternode.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Any datagram is either ignored or a profile that survives a round trip. */
final class ProfileFuzzTest {
    @FuzzTest
    void anyDatagram(byte[] datagram) {
        final Profile profile = Profile.decode(datagram);
        if (profile != null) {
            assertThat(Profile.decode(profile.encode())).isEqualTo(profile);
        }
    }

    @Test
    void shouldRoundTripAndSurviveCorruption() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 2_000; i++) {
            final Profile profile = new Profile(
                    random.nextInt(64),
                    random.nextLong(),
                    random.nextBoolean(),
                    random.nextLong(),
                    "forced",
                    List.of("[::1]:20000", "b:1"),
                    List.of("0a1b2c3d"),
                    random.nextLong(),
                    List.of(0L, random.nextLong()));
            final byte[] datagram = profile.encode();
            assertThat(Profile.decode(datagram)).isEqualTo(profile);
            datagram[random.nextInt(datagram.length)] = (byte) random.nextInt();
            anyDatagram(datagram);
        }
    }
}
