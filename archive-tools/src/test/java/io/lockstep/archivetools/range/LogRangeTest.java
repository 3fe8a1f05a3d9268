package io.lockstep.archivetools.range;

import static io.lockstep.archivetools.recorded.HourlyLog.behind;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.HourlyLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log with an entry every hour, from Monday at 0:30 to Thursday at 9:30. */
final class LogRangeTest {
    private static final int ENTRIES = 3 * 24 + 10;

    @TempDir
    private Path archive;

    @BeforeEach
    void write() throws IOException {
        HourlyLog.write(archive, ENTRIES);
    }

    private LogRange find(String from, String to, int entries) throws IOException {
        return LogRange.find(
                from.isEmpty() ? null : LogPointParser.parse(from),
                to.isEmpty() ? null : LogPointParser.parse(to),
                archive,
                behind(entries));
    }

    private LogRange days(String from, String to) throws IOException {
        return find(from, to, ENTRIES).wholeDays(archive, behind(ENTRIES));
    }

    @Test
    void shouldHaveWholeDays() throws IOException {
        final LogRange sinceWednesday = new LogRange(behind(48), behind(ENTRIES));
        assertThat(days("-1d", "")).isEqualTo(sinceWednesday);
        assertThat(days("2026-12-16", "")).isEqualTo(sinceWednesday);
        assertThat(days("2026-12-16 23:00", "")).isEqualTo(sinceWednesday);
        assertThat(days(Long.toString(behind(48)), "")).isEqualTo(sinceWednesday);
        assertThat(days(Long.toString(behind(48) + 10), "")).isEqualTo(sinceWednesday);
        assertThat(days("", "2026-12-15 07:00")).isEqualTo(new LogRange(0, behind(48)));
        assertThat(days("2026-12-15", "2026-12-15")).isEqualTo(new LogRange(behind(24), behind(48)));
        assertThat(days(Long.toString(behind(24)), Long.toString(behind(48))))
                .isEqualTo(new LogRange(behind(24), behind(48)));
        assertThat(days("", "")).isEqualTo(new LogRange(0, behind(ENTRIES)));
    }

    @Test
    void shouldHaveNoDayWhereThereIsNothing() throws IOException {
        final LogRange later = days("2027-01-01", "");
        assertThat(later.from()).isEqualTo(later.to());
    }

    /** Shortly after midnight, 23:56 was yesterday. */
    @Test
    void shouldTakeATimeAloneForTheLastOneInTheLog() throws IOException {
        assertThat(find("", "12:00", ENTRIES)).isEqualTo(new LogRange(0, behind(60)));
        assertThat(find("12:00", "", ENTRIES)).isEqualTo(new LogRange(behind(60), behind(ENTRIES)));
        assertThat(find("", "08:00", ENTRIES)).isEqualTo(new LogRange(0, behind(80)));
        assertThat(find("12:00", "08:00", ENTRIES)).isEqualTo(new LogRange(behind(60), behind(80)));
        assertThat(find("", "12:00", 5)).as("it is yet to come").isEqualTo(new LogRange(0, behind(5)));
    }

    /** Also where one of them cannot be read. */
    @Test
    void shouldFindTimesInALogOfManyFiles() throws IOException {
        final List<LogRange> expected = ranges();
        HourlyLog.split(archive);
        assertThat(ranges()).isEqualTo(expected);
        Files.write(HourlyLog.file(archive, 2), new byte[] {1}, StandardOpenOption.WRITE);
        assertThat(find("2026-12-16 23:00", "", ENTRIES).from()).isEqualTo(behind(71));
    }

    private List<LogRange> ranges() throws IOException {
        final List<LogRange> ranges = new ArrayList<>();
        for (final String point :
                List.of("-5h", "-2d", "-9d", "2026-12-14 01:00", "2026-12-15", "2026-12-16 23:00", "04:00")) {
            ranges.add(find(point, "", ENTRIES));
            ranges.add(find("", point, ENTRIES));
            ranges.add(days(point, ""));
        }
        return ranges;
    }
}
