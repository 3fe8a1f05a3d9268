package io.lockstep.archivetools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.recorded.LogCopy;
import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member's directory as a kill or a power failure leaves it at each step of a compression. */
@Tag("slow")
final class InterruptedCompressionTest {
    @Test
    void shouldLoseNothing(@TempDir Path directory) throws IOException {
        RecordedLog.record(directory);
        final LogCopy log = LogCopy.at(directory, RecordedLog.MEMBER);
        final MemberReplay before = replay(directory);
        final List<Path> plain = SegmentFiles.find(log.archive()).stream()
                .map(SegmentFiles.Segment::file)
                .toList();
        CompressedSegment.compress(plain.get(0));
        Files.write(plain.get(0), new byte[100]); // a replay's copy, which is never fsynced
        CompressedSegment.compress(plain.get(1));
        Files.write(Path.of(SegmentNames.compressed(plain.get(2)) + CompressedSegment.UNFINISHED), new byte[100]);
        assertThat(replay(directory).hash()).isEqualTo(before.hash());

        // The member has no snapshot, so it starts by replaying the compressed segments.
        RecordedLog.whileWriting(directory, () -> true);

        final MemberReplay after = replay(directory);
        assertThat(after.inputs()).isGreaterThan(before.inputs());
        assertThat(after.reports()).isNotEmpty().containsAll(before.reports());
        assertThat(log.archive()).isDirectoryNotContaining("glob:**/{0-*.partial,0-0.rec}");

        Files.write(
                SegmentNames.compressed(plain.get(0)),
                new byte[1],
                StandardOpenOption.WRITE,
                StandardOpenOption.APPEND);
        assertThat(Verification.of(directory).findings())
                .anyMatch(finding -> finding.what().contains("0-0.recz is damaged"));
    }

    private static MemberReplay replay(Path directory) throws IOException {
        final Verification verification = Verification.of(directory);
        assertThat(verification.findings()).isEmpty();
        return verification.members().values().iterator().next();
    }
}
