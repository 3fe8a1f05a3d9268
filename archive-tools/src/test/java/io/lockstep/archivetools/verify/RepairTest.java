package io.lockstep.archivetools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.LogCopy;
import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said to be done: nobody is told to move away what only this member may have. */
final class RepairTest {
    private static final long EARLY = 80_020;

    @TempDir
    private static Path recorded;

    @TempDir
    private Path dataDir;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private LogCopy member(int id) throws IOException {
        return LogCopy.of(recorded, dataDir, id);
    }

    private static long firstCheckpoint() throws IOException {
        final MemberReplay whole =
                Verification.of(recorded).members().values().iterator().next();
        return whole.checkpoints().keySet().iterator().next();
    }

    private String whatToDo(int id) throws IOException {
        return Verification.of(dataDir).findings().stream()
                .filter(finding -> finding.memberId() == id)
                .findFirst()
                .orElseThrow()
                .whatToDo();
    }

    @Test
    void shouldReplaceOneWhereTheOthersHaveEverything() throws IOException {
        member(0);
        member(1).flip(EARLY, 1);
        member(2);
        assertThat(whatToDo(1))
                .startsWith("stop member 1, give " + dataDir.resolve("node-1") + " a copy")
                .contains("lockstep replace --id 1")
                .contains("while members 0 and 2 run");
    }

    @Test
    void shouldMoveNothingWhereTwoAreDamaged() throws IOException {
        member(0).flip(EARLY, 1);
        member(1).flip(EARLY, 1);
        member(2);
        assertThat(whatToDo(0)).startsWith("do not move or delete anything: only member 2 is undamaged");
        assertThat(whatToDo(1)).isEqualTo(whatToDo(0));
    }

    @Test
    void shouldMoveNothingWhereOnlyTwoAreThere() throws IOException {
        member(0).flip(EARLY, 1);
        member(1);
        assertThat(whatToDo(0)).startsWith("do not move or delete anything: only member 1 is undamaged");
    }

    /** With an empty member beside it, the one that is behind would be a majority that has forgotten. */
    @Test
    void shouldMoveNothingWhereAnotherIsBehind() throws IOException {
        member(0);
        member(1).flip(EARLY, 1);
        member(2).lose(firstCheckpoint());
        assertThat(whatToDo(1))
                .startsWith("do not move or delete anything yet: members 0 and 2 are undamaged, but not all");
    }

    @Test
    void shouldAskForTheOthersWhereOneWasLookedAt() throws IOException {
        member(1).flip(EARLY, 1);
        assertThat(Verification.of(dataDir.resolve("node-1")).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.whatToDo())
                        .startsWith("do not move or delete anything yet: only this member's log was checked"));
    }

    /** As a copy of a running member may end: it is no reason to take the member's data away. */
    @Test
    void shouldNotReplaceAMemberWhoseLogIsTornAtItsEnd() throws IOException {
        member(0);
        member(1).flip(Verification.of(recorded).committedPosition() - 20, 1);
        member(2);
        assertThat(whatToDo(1)).contains("copy it again").doesNotContain("move");
    }

    @Test
    void shouldKnowATornEndBeforeAFileWithNothingInIt() throws IOException {
        final long end = Verification.of(recorded).committedPosition();
        member(0);
        final LogCopy torn = member(1);
        torn.flip(end - 20, 1);
        torn.makeNext(end - 1);
        member(2);
        assertThat(whatToDo(1)).contains("copy it again").doesNotContain("move");
    }
}
