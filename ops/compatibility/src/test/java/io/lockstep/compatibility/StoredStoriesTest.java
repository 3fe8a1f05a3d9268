package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.CertifyMain;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.silence.Activity;
import io.lockstep.archivetools.silence.WhyNot;
import io.lockstep.archivetools.state.StateView;
import io.lockstep.archivetools.whatif.Changes;
import io.lockstep.archivetools.whatif.Outcome;
import io.lockstep.archivetools.whatif.WhatIf;
import io.lockstep.archivetools.why.Latest;
import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.Why;
import io.lockstep.cell.audit.VenueLedgerFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored cell in which a leader and a gateway were killed: why is answered for all that happened in it. */
@Tag("slow")
final class StoredStoriesTest {
    private static final String RELEASE = "a7f802b";
    private static final int CELL = 1;
    private static final int TERM = 4 << 20;

    /** The stream of members' snapshots. */
    private static final int SNAPSHOTS = 106;

    @TempDir
    private static Path cell;

    @BeforeAll
    static void unpack() throws IOException, InterruptedException {
        StoredFolder.unpack(StoredFolder.file(RELEASE), cell);
    }

    private static Why why(int member) throws IOException {
        return Why.open(cell, member, List.of());
    }

    /** Against the venue's ledger, and what the log says was refused. */
    @Test
    void everyOrderFillAndRefusalHasAnUnbrokenStory() throws IOException {
        final List<Story> stories = why(0).orders(_ -> true);
        assertThat(StoryAudit.of(VenueLedgerFile.read(cell.resolve("venue/venue-ledger.jsonl")), stories, CELL))
                .isEmpty();
        assertThat(stories).hasSizeGreaterThan(300).allSatisfy(story -> {
            assertThat(story.cause())
                    .isNotNull()
                    .satisfies(cause -> assertThat(cause.entry()).isNotEmpty());
            assertThat(story.strategy() == null).isEqualTo(story.owner().equals("operator"));
        });
        final String log = Programs.archive(0, "log", "--data-dir", cell, "--type", "ProposalRejected");
        final List<String> refusals = log.lines()
                .filter(line -> line.contains("> rejected "))
                .map(line -> line.substring(line.indexOf("rejected ")))
                .toList();
        assertThat(refusals).hasSize(50);
        assertThat(stories.stream().flatMap(story -> story.way().stream()).map(Story.Step::text))
                .containsAll(refusals);
        assertThat(stories.stream()
                        .flatMap(story -> story.checks().stream())
                        .filter(review -> !review.checks().getFirst().isPassed()))
                .hasSize(refusals.size());
    }

    @Test
    void oneStoryAloneIsTheSame() throws IOException {
        final List<Story> all = why(0).orders(_ -> true);
        for (int i = 0; i < all.size(); i += 40) {
            final Story story = all.get(i);
            assertThat(why(2).order(story.orderId())).isNotNull().satisfies(alone -> {
                assertThat(alone.cause()).isEqualTo(story.cause());
                assertThat(alone.checks()).isEqualTo(story.checks());
                assertThat(alone.fills()).isEqualTo(story.fills());
                assertThat(alone.strategy()).isEqualTo(story.strategy());
            });
        }
    }

    @Test
    void noSecretIsTold() throws IOException {
        final String key = Files.readString(cell.resolve("keys/venue.pub"));
        final String told = Programs.archive(0, "why", "--all", "--json", "--data-dir", cell);
        assertThat(told).contains("\"signature\\\":\\\"hidden").doesNotContain(key.strip());
    }

    /** From a snapshot, and from the beginning of the log. */
    @Test
    void theStateIsTheSameWhereverTheReplayBegins() throws IOException {
        final History history = History.open(cell, null);
        final var whole = history.before(0, new Watcher() {});
        whole.moveTo(history.end());
        final var late = history.before(history.end(), new Watcher() {});
        assertThat(late.host().inputCount()).isPositive();
        late.moveTo(history.end());
        assertThat(StateView.of(late)).isEqualTo(StateView.of(whole));
    }

    @Test
    void everySilentTimeHasAGate() throws IOException {
        final History history = History.open(cell, null);
        final Collection<Activity> activities = WhyNot.of(history, 0, history.end(), Duration.ofSeconds(2));
        assertThat(activities).hasSize(5).allMatch(activity -> activity.silent() > 0);
        assertThat(StoryAudit.of(activities, Duration.ofSeconds(2))).isEmpty();
        assertThat(Programs.archive(0, "why-not", "--data-dir", cell, "--every", "10s", "--strategy", "taker-btc-usdm"))
                .contains("its proposal was rejected: it would trade with one of our own orders (60033.3, allowed");
    }

    @Test
    void nothingChangedIsNothingDifferent() throws IOException {
        final History history = History.open(cell, null);
        final Outcome outcome = WhatIf.of(history, new Changes(Map.of(), Map.of()), 0, history.end(), 1);
        assertThat(outcome.different()).isZero();
        assertThat(outcome.inputs()).isGreaterThan(34_000);
        assertThat(outcome.original()).isEqualTo(outcome.changed());
    }

    /** The taker sells below -40 ppm. At -31 ppm it did not, and with a threshold of 30 it would have. */
    @Test
    void oneParameterChangedShowsInTheFirstDecisionThatItReaches() throws IOException {
        final History history = History.open(cell, null);
        final long from = 1_200_000;
        final Outcome outcome = WhatIf.of(
                history,
                new Changes(Map.of("taker-btc-usdm.thresholdPpm", "30 ppm"), Map.of()),
                from,
                history.end(),
                1);
        assertThat(outcome.deviations()).singleElement().satisfies(first -> {
            assertThat(first.original().said()).isEmpty();
            assertThat(first.original().because())
                    .contains("taker-btc-usdm: signalPpm was -0.31 bp, threshold -0.41 bp");
            assertThat(first.changed().said()).singleElement().asString().contains("rejected 90 BTCUSDT.usdm#1 SELL");
        });
    }

    @Test
    void anOrderOfAnotherCellIsNotTakenForOneOfThis() {
        assertThat(Programs.archive(0, "why", "L-1-0-1-1", "--data-dir", cell)).startsWith("order 1: BUY");
        Programs.archive(2, "why", "L-7-0-1-1", "--data-dir", cell);
    }

    /** Each machine has the log of its own member. */
    @Test
    void oneMemberIsEnoughToCertifyABuild(@TempDir Path machine) throws IOException {
        Files.createSymbolicLink(machine.resolve("node-1"), cell.resolve("node-1"));
        Programs.run(CertifyMain.class, 0, "--data-dir", machine);
    }

    @Test
    void theLastOnesAreTheSameWhereverTheReplayBegins(@TempDir Path directory) throws Exception {
        StoredFolder.unpack(StoredFolder.file(RELEASE), directory);
        for (final List<SegmentFiles.Segment> snapshot :
                SegmentFiles.recordings(directory.resolve("node-0/archive"), SNAPSHOTS)) {
            Files.delete(snapshot.getFirst().file());
        }
        final Why whole = Why.open(directory, 0, List.of());
        for (final Latest.Kind kind : Latest.Kind.values()) {
            assertThat(why(0).latest(kind)).as("%s", kind).isNotNull().isEqualTo(whole.latest(kind));
        }
        assertThat(why(0).last(20)).hasSize(20).isEqualTo(whole.last(20));
    }

    /** The part behind the snapshot alone, of a log that has a file for each term: the first one is not there. */
    @Test
    void aCapsuleIsReplayedElsewhere(@TempDir Path directory) throws Exception {
        final Path member = directory.resolve("long/node-0");
        StoredFolder.unpack(StoredFolder.file(RELEASE), directory.resolve("long"));
        final Path log = member.resolve("archive/0-0.rec");
        final byte[] all = Files.readAllBytes(log);
        Files.write(log, Arrays.copyOf(all, TERM));
        Files.write(member.resolve("archive/0-" + TERM + ".rec"), Arrays.copyOfRange(all, TERM, 2 * TERM));

        final Path file = directory.resolve("capsule.zip");
        final Path opened = directory.resolve("opened");
        Programs.archive(0, "capsule", "save", file, "--data-dir", member, "--from", 5_200_000);
        assertThat(Programs.archive(0, "capsule", "open", file, opened)).contains("log from position 5127968 to ");
        for (final String question : List.of(
                "state",
                "state --at -3s",
                "state --at 00:50:05",
                "log --from 5200000",
                "log --from -3s --to -2s",
                "why at 00:50:05")) {
            final List<Object> words = new ArrayList<>(List.of(question.split(" ")));
            words.addAll(List.of("--data-dir", cell));
            final String original = Programs.archive(0, words.toArray());
            words.set(words.size() - 1, opened);
            assertThat(Programs.archive(0, words.toArray())).as(question).isEqualTo(original);
        }
        Programs.archive(2, "verify", "--data-dir", opened);
        Programs.archive(0, "verify", "--data-dir", opened.resolve("node-0"));

        final Path again = directory.resolve("again.zip");
        Programs.archive(0, "capsule", "save", again, "--data-dir", opened);
        assertThat(Programs.archive(0, "capsule", "open", again, directory.resolve("third")))
                .contains("log from position 5127968 to ");
        Programs.archive(0, "state", "--data-dir", directory.resolve("third"));
    }
}
