package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.process.log.LogReaders;
import io.lockstep.process.log.Login;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that read the log: which member they use, where they start, and what retention keeps for them. */
@Tag("slow")
final class ReadersTest {
    @TempDir
    private Path directory;

    /** Records the position and state hash after each delivered entry. */
    private static final class Delivered implements EventListener {
        private record Entry(long position, long hash) {}

        private final List<Entry> entries = new CopyOnWriteArrayList<>();
        private volatile @Nullable EventContext context;
        private volatile long gapFrom = -1;
        private volatile long gapTo = -1;

        @Override
        public Set<EventKind> kinds() {
            return EventKind.withoutMarketData();
        }

        @Override
        public void onEvent(Event event) {}

        @Override
        public void onStart(EventContext started) {
            context = started;
        }

        @Override
        public void onEntryEnd(long position, long timeNs) {
            entries.add(
                    new Entry(position, Objects.requireNonNull(context).host().hash()));
        }

        @Override
        public void onGap(long from, long to) {
            gapTo = to;
            gapFrom = from;
        }
    }

    @Test
    void shouldReadFromAFollowerAndLeaveItWhenItIsCutOff() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1, "max-readers=1");
                ReaderProcess reader = new ReaderProcess(cluster)) {
            cluster.await(
                    "all to join",
                    () -> cluster.members().stream()
                            .allMatch(member -> !member.isInElection() && member.replays() == 0));
            final MemberUnderTest leader = cluster.awaitLeader();
            final List<MemberUnderTest> followers = cluster.followersOf(leader);
            try (LiveEventStream observer = reader.observe(StreamStart.BEGINNING, new Delivered())) {
                cluster.await("a replay", () -> observer.position() > 0);
                assertThat(leader.replays()).isZero();
                assertThat(LogReaders.below(cluster.address(), Levels.NEWEST)).isEmpty();
                assertThat(LogReaders.below(cluster.address(), Levels.NEWEST + 1))
                        .singleElement()
                        .asString()
                        .startsWith("process " + ProcessHandle.current().pid());
                final MemberUnderTest source =
                        followers.get(followers.getFirst().replays() > 0 ? 0 : 1);
                try (AeronArchive second = reader.connect(source.id(), new Login(reader.principal("reader")));
                        AeronArchive member = reader.connect(source.id(), new Login(reader.principal("member-0")))) {
                    assertThatThrownBy(() -> second.startReplay(0, 0, 32, "aeron:ipc", 1))
                            .hasMessageContaining("unauthorised");
                    member.stopReplay(member.startReplay(0, 0, 32, "aeron:ipc", 1));
                }

                // The log stream stays connected, so the replay stays open, as it does when commits stop.
                cluster.network().cutStream(leader.id(), source.id(), FaultyNetwork.CONSENSUS);
                source.settableClock().drift(-999_000);
                cluster.client().load(true);
                cluster.awaitOrders(MemberCluster.SOME_ORDERS);
                final long position = leader.commitPosition();
                cluster.await("the observer to move to another member", () -> observer.position() >= position);
                assertThat(source.commitPosition()).isLessThan(position);
            }
        }
    }

    @Test
    void shouldResumeAtAPositionThatANamedReaderHoldsAndReportAGapOtherwise() throws IOException, InterruptedException {
        final String[] retention = {
            "retain.cold-dir=" + directory.resolve("cold"),
            "retain.days=0",
            "retain.snapshots=1",
            "retain.readers=[kafka]"
        };
        try (MemberCluster cluster = new MemberCluster(directory, 1, retention);
                ReaderProcess reader = new ReaderProcess(cluster)) {
            final Delivered all = new Delivered();
            final Delivered.Entry held;
            try (LiveEventStream _ = reader.observe(StreamStart.BEGINNING, all)) {
                growBySegments(cluster);
                DiskScenarios.snapshot(cluster);
                cluster.awaitOrders(MemberCluster.SOME_ORDERS);
                final long position = cluster.awaitLeader().commitPosition();
                growBySegments(cluster);
                cluster.await(
                        "entries",
                        () -> !all.entries.isEmpty()
                                && all.entries.getLast().position > position + MemberCluster.TERM_LENGTH);
                held = all.entries.stream()
                        .filter(entry -> entry.position >= position)
                        .findFirst()
                        .orElseThrow();
            }
            assertThat(cluster.members()).allMatch(member -> member.logBegin() == 0);

            final StreamStart start =
                    StreamStart.resume(Objects.requireNonNull(all.context).cell(), Cursor.endOf(held.position));
            try (LiveEventStream named = reader.open(start, "kafka")) {
                named.start(new Delivered());
                named.acknowledge(start.after());
                cluster.await("the position to be reported", () -> named.reportedPosition() == held.position);
            }
            awaitLogBegin(cluster, 1);
            final Delivered resumed = new Delivered();
            try (LiveEventStream _ = reader.observe(start, resumed)) {
                cluster.await("resumed entries", () -> !resumed.entries.isEmpty());
            }
            assertThat(resumed.entries.getFirst()).isEqualTo(all.entries.get(all.entries.indexOf(held) + 1));
            assertThat(resumed.gapFrom).isNegative();

            report(cluster, Integer.MAX_VALUE);
            awaitLogBegin(cluster, held.position + 1);
            final Delivered late = new Delivered();
            try (LiveEventStream _ = reader.observe(start, late)) {
                cluster.await("a gap", () -> late.gapFrom >= 0);
            }
            assertThat(late.gapFrom).isEqualTo(held.position);
            assertThat(late.gapTo).isGreaterThan(held.position);
            assertRefused(reader, start);
        }
    }

    private static void assertRefused(ReaderProcess reader, StreamStart start) {
        final EventListener strict = EventListener.of(Set.of(), _ -> {});
        assertThatThrownBy(() -> reader.open(start, null).run(strict)).hasMessageContaining("is no longer available");
        assertThatThrownBy(() -> reader.open(StreamStart.resume("00000000000000ab", start.after()), null)
                        .run(strict))
                .hasMessageContaining("but the reader expects cell 00000000000000ab");
    }

    private static void growBySegments(MemberCluster cluster) {
        final MemberUnderTest leader = cluster.awaitLeader();
        final long wanted = leader.commitPosition() + 3L * MemberCluster.TERM_LENGTH;
        cluster.client().load(true);
        cluster.await("three more segments", () -> leader.commitPosition() > wanted);
    }

    /** Retention runs after each snapshot, and keeps the log from the oldest snapshot of any member. */
    private static void awaitLogBegin(MemberCluster cluster, long position) {
        cluster.client().load(false);
        DiskScenarios.snapshot(cluster);
        cluster.await(
                "all to publish the snapshot",
                () -> cluster.members().stream()
                                .map(MemberUnderTest::snapshotPosition)
                                .distinct()
                                .count()
                        == 1);
        DiskScenarios.snapshot(cluster);
        cluster.await(
                "old segments to go",
                () -> cluster.members().stream().allMatch(member -> member.logBegin() >= position));
    }

    private static void report(MemberCluster cluster, long position) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (MemberUnderTest member : cluster.members()) {
                final URI route =
                        URI.create("http://" + cluster.address().status(member.id()) + "/readers/kafka/" + position);
                final HttpRequest request = HttpRequest.newBuilder(route)
                        .timeout(Duration.ofSeconds(20))
                        .PUT(HttpRequest.BodyPublishers.noBody())
                        .build();
                assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }
}
