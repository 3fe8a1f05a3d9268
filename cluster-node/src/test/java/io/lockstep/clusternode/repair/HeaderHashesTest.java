package io.lockstep.clusternode.repair;

import static io.lockstep.clusternode.aeron.MadeRecording.FRAME;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.MadeRecording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HeaderHashesTest {
    private static final int FRAMES = 8;

    @TempDir
    private Path archive;

    private final byte[] intact = Arrays.copyOf(new MadeRecording(FRAMES).first(FRAMES), FRAMES * FRAME);

    private void verify(byte[] content) throws IOException {
        new HeaderHashes(archive.toFile(), 0)
                .verify(Files.write(archive.resolve("0-0.rec"), content), content.length, FrameScan.FULL_SPEED);
    }

    @Test
    void shouldFindEveryFlippedBit() throws IOException {
        intact[FRAME] = FRAME - 3;
        verify(intact);
        for (int bit = 0; bit < 2 * FRAME * Byte.SIZE; bit++) {

            final byte[] damaged = intact.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThatThrownBy(() -> verify(damaged), "bit %d", bit).hasMessageContaining("0-0.rec is damaged");
        }
    }

    @Test
    void shouldAcceptOtherEntriesAfterATruncation() throws IOException {
        verify(intact);
        final byte[] other = intact.clone();
        System.arraycopy(intact, 0, other, FRAME, FRAME);
        other[FRAME + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET] = (byte) FRAME;
        other[FRAME] = FRAME - 1;
        verify(other);
    }
}
