package io.lockstep.clusternode.aeron;

import static io.lockstep.clusternode.aeron.MadeRecording.FRAME;
import static io.lockstep.clusternode.aeron.MadeRecording.SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TornTailTest {
    private static final int FRAMES = 20_000;
    private static final int FULL = SEGMENT / FRAME;

    @TempDir
    private Path archive;

    private boolean cut(long forced, boolean isForcing) throws IOException {
        final TornTail tail =
                TornTail.find(Recording.all(archive.toFile()).firstEntry().getValue(), forced);
        tail.requireUnsynced(forced, isForcing);
        final boolean isTorn = !tail.isEmpty();
        if (isTorn) {
            tail.cut();
        }
        return isTorn;
    }

    private void assertKept(MadeRecording made, int from, int to) {
        assertThat(archive.resolve("0-0.rec." + from * FRAME + TornTail.KEPT))
                .hasBinaryContent(Arrays.copyOfRange(made.first(to), from * FRAME, to * FRAME));
    }

    private Path segment(long position) {
        return archive.resolve("0-" + position + ".rec");
    }

    @Test
    void shouldLeaveAWholeLogAsItIs() throws IOException {
        final MadeRecording full = new MadeRecording(FULL);
        final MadeRecording last = new MadeRecording(FRAMES);
        full.save(segment(0));
        last.save(segment(SEGMENT));
        assertThat(cut(0, false)).isFalse();
        assertThat(segment(0)).hasBinaryContent(full.first(FULL));
        assertThat(segment(SEGMENT)).hasBinaryContent(last.first(FRAMES));
    }

    /** Within a page, so that the archive itself would not see it. */
    @Test
    void shouldCutOffAFrameWithoutItsPayload() throws IOException {
        final MadeRecording made = new MadeRecording(FRAMES).spoil(FRAMES - 1);
        made.save(segment(0));
        assertThat(cut(0, true)).isTrue();
        assertThat(segment(0)).hasBinaryContent(made.first(FRAMES - 1));
    }

    @Test
    void shouldCutOffWhatStandsBehindAHole() throws IOException {
        final MadeRecording made = new MadeRecording(FRAMES).lose(FRAMES - 100, 10);
        made.save(segment(0));
        assertThat(cut(0, true)).isTrue();
        assertThat(segment(0)).hasBinaryContent(made.first(FRAMES - 100));
        assertKept(made, FRAMES - 100, FRAMES);
    }

    /** The next segment was begun, and the end of this one was not on the disk. What stands behind it is kept, and not used. */
    @Test
    void shouldCutOffInASegmentBeforeTheLast() throws IOException {
        final MadeRecording holed = new MadeRecording(FULL).lose(FULL - 30, 10);
        final MadeRecording last = new MadeRecording(FRAMES);
        holed.save(segment(0));
        last.save(segment(SEGMENT));
        assertThat(cut(0, false)).isTrue();
        assertThat(segment(0)).hasBinaryContent(holed.first(FULL - 30));
        assertThat(segment(SEGMENT)).doesNotExist();
        assertThat(archive.resolve("0-" + SEGMENT + ".rec.0" + TornTail.KEPT)).hasBinaryContent(last.first(FRAMES));
        assertKept(holed, FULL - 30, FULL);
        assertThat(cut(0, false)).isFalse();
    }

    @Test
    void shouldNotLookAtWhatWasForced() throws IOException {
        final MadeRecording holed = new MadeRecording(FULL).lose(FULL - 30, 10);
        holed.save(segment(0));
        new MadeRecording(FRAMES).save(segment(SEGMENT));
        assertThat(cut(SEGMENT, false)).isFalse();
        assertThat(segment(0)).hasBinaryContent(holed.first(FULL));
    }

    /** To cut off what was told of would be to forget it. */
    @Test
    void shouldRefuseDamageThatIsNoPowerCut() throws IOException {
        final MadeRecording made = new MadeRecording(FRAMES).spoil(FRAMES / 2);
        made.save(segment(0));
        assertThatThrownBy(() -> cut(0, true)).isInstanceOf(IOException.class).hasMessageContaining("damaged-log.md");
        assertThat(segment(0)).hasBinaryContent(made.first(FRAMES));
        final Recording recording =
                Recording.all(archive.toFile()).values().iterator().next();
        assertThatThrownBy(() -> TornTail.find(recording, 0).requireUnsynced(SEGMENT, false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("damaged-log.md");
        assertThat(segment(0)).hasBinaryContent(made.first(FRAMES));
    }
}
