package io.lockstep.archivetools.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.HourlyLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CellLogsTest {
    @TempDir
    private Path cell;

    /** @param hours that each member has of the log */
    private Path read(int... hours) throws IOException {
        for (int id = 0; id < hours.length; id++) {
            HourlyLog.write(archive(id), hours[id]);
        }
        return new CellLogs(MemberDirectories.find(cell)).require(null).directory();
    }

    private Path archive(int id) {
        return cell.resolve("node-" + id).resolve("archive");
    }

    /** Member 0 has been down for days: what it does not know has happened all the same. */
    @Test
    void shouldReadTheFirstMemberThatIsNotBehind() throws IOException {
        assertThat(read(20, 20, 20)).endsWith(Path.of("node-0"));
        assertThat(read(5, 20, 20)).endsWith(Path.of("node-1"));
        assertThat(read(5, 6, 20)).endsWith(Path.of("node-1"));
        assertThat(read(20, 20, 5)).endsWith(Path.of("node-0"));
    }

    /** Old files may be on a disk that is slow, or was taken away. */
    @Test
    void shouldAskNothingOfFilesThatHaveBeenRead() throws IOException {
        HourlyLog.write(archive(0), 40);
        HourlyLog.split(archive(0));
        final LogReader reader = LogReader.behind(HourlyLog.behind(HourlyLog.FILE), archive(0), true);
        Files.delete(HourlyLog.file(archive(0), 0));
        reader.read(Long.MAX_VALUE, (position, flags, buffer, offset, length) -> {});
        assertThat(reader.position()).isEqualTo(HourlyLog.behind(40));
    }
}
