package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.recorded.MadeSegment;
import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other builds are stood for by scripts: what counts is what they say. */
final class BisectCommandTest {
    private static final String INPUT = "         160 2026-12-17T23:56:00Z quote";
    private static final String LATER = "         320 2026-12-17T23:56:01Z quote";

    @TempDir
    private Path directory;

    @BeforeEach
    void write() throws IOException {
        final Path archive = Files.createDirectories(directory.resolve("data/node-0/archive"));
        MadeSegment.write(MadeSegment.logs().findFirst().orElseThrow(), archive, SegmentFiles.LOG_STREAM);
    }

    /** @param state what it answers to archive state */
    private Path build(String name, int exitCode, String state, String... lines) throws IOException {
        final Path build = Files.createDirectories(directory.resolve(name));
        final Path launcher = build.resolve("lockstep");
        Files.writeString(
                launcher,
                "#!/bin/sh\necho \"$*\" >>$0.asked\n[ $2 = state ] && echo '" + state + "' && exit\ncat <<'END'\n"
                        + String.join("\n", lines) + "\nEND\nexit " + exitCode + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        return build;
    }

    private Cli bisect(Path good, Path bad) {
        return Cli.run("bisect", "--good", good, "--bad", bad, "--data-dir", directory.resolve("data"));
    }

    @Test
    void shouldFindTheFirstDifferenceWithBothStates() throws IOException {
        final Path good = build(
                "good",
                0,
                "{\"position\":160,\"orders\":{\"2\":{\"state\":\"PENDING\"}}}",
                INPUT,
                "               > order 1 WORKING",
                "               > order 2 PENDING",
                LATER,
                "               > order 1 FILLED");
        final Path bad = build(
                "bad",
                0,
                "{\"position\":160,\"orders\":{}}",
                INPUT,
                "               > order 1 WORKING",
                "               > rejected 2",
                LATER,
                "               > order 1 FILLED");
        final Cli bisect = bisect(good, bad);
        assertThat(bisect.exitCode()).isEqualTo(1);
        assertThat(bisect.lines())
                .containsExactly(
                        "first difference: 2026-12-17 23:56:00.000000  position 160  quote",
                        "  good",
                        "    > order 1 WORKING",
                        "    > order 2 PENDING",
                        "  bad",
                        "    > order 1 WORKING",
                        "    > rejected 2",
                        "state after this input, good → bad",
                        "  orders 2 state: PENDING → none");
    }

    @Test
    void shouldFindADecisionThatOnlyOneOfThemTakes() throws IOException {
        final Path good =
                build("good", 0, "{}", INPUT, "               > rejected 1", LATER, "               > rejected 2");
        final Path bad = build("bad", 0, "{}", LATER, "               > rejected 2");
        assertThat(bisect(good, bad).lines())
                .contains("  good", "    > rejected 1", "  bad: nothing")
                .anyMatch(line -> line.endsWith("position 160  quote"))
                .last()
                .asString()
                .contains("identical");
    }

    @Test
    void shouldSayWhereThereIsNone() throws IOException {
        final Path good = build("good", 0, "", INPUT);
        assertThat(bisect(good, good)).isEqualTo(new Cli(0, "no difference in 1 inputs that led to outputs\n", ""));
    }

    /** The log may grow between the moments at which they begin to read it. */
    @Test
    void shouldLetBothReadToTheSameEnd() throws IOException {
        final Path good = build("good", 0, "", INPUT);
        final Path bad = build("bad", 0, "", INPUT);
        bisect(good, bad);
        final String asked = Files.readString(good.resolve("lockstep.asked"));
        assertThat(asked).startsWith("archive log ").containsPattern(" --to [1-9][0-9]* ");
        assertThat(bad.resolve("lockstep.asked")).hasContent(asked);
    }

    /** Release 0.1.0 writes the zeros, and has no {@code archive state}. */
    @Test
    void shouldTakeTheSameNumbersForTheSame() throws IOException {
        final Path good =
                build("good", 0, "", INPUT, "               > place 1 0.010@60003.40 of 10", LATER, "    > 10.00");
        final Path bad = build("bad", 0, "", INPUT, "               > place 1 0.01@60003.4 of 10", LATER, "    > 10");
        assertThat(bisect(good, bad).exitCode()).isZero();
        final Path other = build("other", 0, "", INPUT, "               > place 1 0.01@60003.04 of 10");
        assertThat(bisect(good, other).exitCode()).isEqualTo(1);
    }

    @Test
    void shouldNotTakeAFailureForAnAnswer() throws IOException {
        final Path broken = build("broken", 2, "", INPUT);
        assertThat(bisect(broken, broken).exitCode()).isEqualTo(2);
        assertThat(bisect(directory, broken).err()).contains("no build in " + directory);
        final Path other = build("other", 0, "", "a log of another kind");
        assertThat(bisect(other, other).err()).contains("cannot be compared: a log of another kind");
    }

    /** The other build knows only the first of the two orders. */
    @Test
    @Tag("slow")
    void shouldCompareThisBuildWithAnother() throws IOException {
        final Path recorded = directory.resolve("recorded");
        RecordedLog.record(recorded);
        final String[] log = Cli.run("log", "--data-dir", recorded, "--type", "FillApplied,OrderChanged,PlaceOrder")
                .out()
                .stripTrailing()
                .split("\n(?= *[0-9]+ [^\n]*submit SYMBOL4)", 2);
        final Cli same =
                Cli.run("what-if", "--data-dir", recorded, "--build", build("same", 0, "", String.join("\n", log)));
        final Cli other = Cli.run("what-if", "--data-dir", recorded, "--build", build("less", 0, "", log[0]));
        assertThat(same.out() + same.err()).startsWith("no difference in ");
        assertThat(other.lines())
                .contains("  with the change: nothing")
                .anyMatch(line -> line.startsWith("    > outbox 2 place 2/EA-1"));
    }
}
