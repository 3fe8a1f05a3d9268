package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.lockstep.archivetools.verify.Verification;
import io.lockstep.clusternode.Member;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeEnvironment;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.CheckpointRequestEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.edge.desk.ClusterDesk;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Outcomes.Outcome;
import io.lockstep.edge.view.Replica;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.WriterId;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.services.Await;
import io.lockstep.services.PlainInstrument;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients and operators of a cluster go through in the course of the years; one member is enough. */
@Tag("slow")
final class OneMemberTest {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int WINDOW = 64 * 1024;
    private static final int UNANSWERED = 20;
    private static final int MANY_FILES = 20;
    private static final int FEW_FILES = 5;
    private static final int MANY_SHARDS = 1_000;

    /** The source that edges write as, and the name of a command. */
    private static final int EDGE = 100;

    private static final int ANOTHER_EDGE = 140;

    private static final long KEY = 7;

    @TempDir
    private static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static String here;

    @SuppressWarnings("NullAway.Init")
    private static Member member;

    /** On the member's disk. */
    private static volatile long left = Long.MAX_VALUE;

    @BeforeAll
    static void start() throws IOException {
        Principals.create(directory.resolve("principals"), List.of("member-0", "operator", "feed"));
        here = "127.0.0.1:" + FreePorts.reserve(10);
        member = startMember();
    }

    /** With a log that is long for its size: small files, of which only the last ones stay. */
    private static Member startMember() throws IOException {
        final List<String> settings = List.of(
                "members=[\"" + here + "\"]",
                "data-dir=" + directory.resolve("node-0"),
                "principals=" + directory.resolve("principals"),
                "log-term-length=64k",
                "segment-length=64k",
                "snapshots.log-bytes=128k",
                "retain.cold-dir=" + directory.resolve("store"),
                "retain.days=0",
                "retain.snapshots=1");
        return new Member(NodeConfig.load(null, settings), new NodeEnvironment() {
            @Override
            public FreeSpace disk(Path dataDir, long warnBelow) {
                return new FreeSpace(dataDir, warnBelow, () -> left);
            }
        });
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static OperatorDesk desk(List<String> members, long timeoutNs) throws IOException {
        return new OperatorDesk(new OperatorConfig(
                new ClusterAddress(members, "127.0.0.1"), directory.resolve("principals"), "operator", 200, timeoutNs));
    }

    @Test
    void snapshotIsThereWhenTheCommandSaysSo() throws IOException {
        try (OperatorDesk desk = desk(List.of(here), LIMIT_NS)) {
            final long before = member.snapshotPosition();
            desk.takeSnapshot();
            assertThat(member.snapshotPosition()).isGreaterThan(before);
        }
    }

    @Test
    void snapshotOfAMemberThatIsAwayIsNotTakenForDone() throws IOException {
        final String away = "127.0.0.1:" + FreePorts.reserve(10);
        try (OperatorDesk desk = desk(List.of(here, away), TimeUnit.SECONDS.toNanos(10))) {
            assertThatThrownBy(desk::takeSnapshot).hasMessageContaining("have not confirmed it: 1 (http://");
        }
    }

    /** The engine sends the whole directory at once, and drops what exceeds the session's window. */
    @Test
    void shouldAddressTheShardsOfALargeCell() throws IOException {
        try (RuntimeDirectory runtime = new RuntimeDirectory("large-cell");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                Client feed = new Client(driver, "feed", 2);
                Client operator = new Client(driver, "operator", 220)) {
            feed.sendMany((writer, id) ->
                    PlainInstrument.encode(writer.begin(new InstrumentDefinedEncoder()), id, "C" + id, 1_000_000));
            operator.sendMany((writer, id) -> writer.begin(new ShardDefinedEncoder())
                    .shardId(id)
                    .accountId(0)
                    .instrumentId(id)
                    .positionSide(PositionSide.NET));
        }
        try (OperatorDesk desk = desk(List.of(here), LIMIT_NS)) {
            final String lastShard = Integer.toString(MANY_SHARDS - 1);

            assertThat(new Commands(desk, LIMIT_NS)
                            .execute(new DefineStrategy("1", "maker", "market-maker", lastShard, null)))
                    .contains("SYMBOL" + lastShard);
        }
    }

    /** A client that is not heard for too long is closed for good: the next one goes on with the numbers of the first. */
    @Test
    void clientThatStoodStillGoesOn() throws Exception {
        try (RuntimeDirectory runtime = new RuntimeDirectory("paused-client");
                MediaDriver driver = MediaDriver.launch(EmbeddedDriver.context(runtime)
                        .timerIntervalNs(PATIENCE_NS / 10)
                        .clientLivenessTimeoutNs(PATIENCE_NS));
                Client client = new Client(driver, "operator", 201)) {
            client.carryOut(1);
            client.writer.commit(client.writer.begin(new CheckpointRequestEncoder()));
            final AtomicCounter timeouts =
                    driver.context().systemCounters().get(SystemCounterDescriptor.CLIENT_TIMEOUTS);
            Await.until("the driver to time the client out", () -> timeouts.get() > 0);
            client.carryOut(3);
            assertThat(client.writer.rejections()).isZero();
            assertThat(client.sessions).isGreaterThan(1);
        }
    }

    /** What is left of a full disk is for orders that are open; with room again everything goes on by itself. */
    @Test
    void marketDataAndSnapshotsWaitUntilThereIsRoom() throws IOException {
        try (RuntimeDirectory runtime = new RuntimeDirectory("feed");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                Client feed = new Client(driver, "feed", 1);
                OperatorDesk desk = desk(List.of(here), LIMIT_NS)) {
            feed.await(() -> feed.link.isConnected());
            left = 1;
            feed.await(() -> !feed.link.isConnected());
            assertThatThrownBy(desk::takeSnapshot).hasMessageContaining("Free disk space first");
            left = Long.MAX_VALUE;
            feed.await(() -> feed.link.isConnected());
            // The feed may return before the member's disk report is committed.
            feed.await(() -> StatusPages.ask(new ClusterAddress(List.of(here), "127.0.0.1")).values().stream()
                    .anyMatch(status -> !status.areDisksNearlyFull()));
            desk.takeSnapshot();
        } finally {
            left = Long.MAX_VALUE;
        }
    }

    /**
     * The member starts from its snapshot, and whoever reads the log reads on where its old files are. As on a full disk, it cannot
     * write down what it has forced: that holds up nothing.
     */
    @Test
    void oldLogGoesToAnotherPlace() throws IOException {
        final Path archive = directory.resolve("node-0/archive");
        Files.createDirectory(directory.resolve("node-0/forced.new"));
        try (RuntimeDirectory runtime = new RuntimeDirectory("writer");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                Client client = new Client(driver, "operator", 202)) {
            client.await(() -> {
                while (client.writer.hasRoom(1)
                        && client.writer.lastSequence() < client.writer.acknowledged() + UNANSWERED) {
                    client.writer.commit(client.writer.begin(new CheckpointRequestEncoder()));
                }
                return !Files.exists(archive.resolve("0-0.rec")) && !Files.exists(archive.resolve("0-0.recz"));
            });
            final long written = client.writer.lastSequence();
            member.close();
            member = startMember();
            client.carryOut(written + 1);
            beginFromSnapshot(driver, client);
            final Verification verification = Verification.of(directory);
            assertThat(verification.findings()).isEmpty();
            assertThat(verification.members().values())
                    .first()
                    .satisfies(replayed -> assertThat(replayed.inputs()).isGreaterThan(written));
            Files.move(directory.resolve("store"), directory.resolve("elsewhere"));
            assertThatThrownBy(() -> Verification.of(directory)).hasMessageContaining("mount it");
            Files.move(directory.resolve("elsewhere"), directory.resolve("store"));
        }
    }

    /** As where a place for it is set for the first time: the next snapshot is not what it waits for. */
    @Test
    void allOldLogGoesWhenThereIsAPlaceForIt() throws IOException {
        final Path place = directory.resolve("store/node-0");
        final Path elsewhere = directory.resolve("not-mounted");
        Files.writeString(directory.resolve("node-0/cold"), place.toString());
        Files.createDirectories(place);
        Files.move(place, elsewhere);
        try (RuntimeDirectory runtime = new RuntimeDirectory("long-log");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                Client client = new Client(driver, "operator", 203);
                OperatorDesk desk = desk(List.of(here), LIMIT_NS)) {
            client.await(() -> {
                while (client.writer.hasRoom(1)
                        && client.writer.lastSequence() < client.writer.acknowledged() + UNANSWERED) {
                    client.writer.commit(client.writer.begin(new CheckpointRequestEncoder()));
                }
                return logFiles() > MANY_FILES;
            });
            client.await(() -> client.writer.acknowledged() == client.writer.lastSequence());
            Files.move(elsewhere, place);
            desk.takeSnapshot();
            client.await(() -> logFiles() < FEW_FILES);
        }
    }

    private static long logFiles() {
        final String[] files = directory.resolve("node-0/archive").toFile().list((_, name) -> name.startsWith("0-"));
        return files == null ? 0 : files.length;
    }

    /** An observer comes to the members' hashes without the beginning of the log. */
    private static void beginFromSnapshot(MediaDriver driver, Client client) throws IOException {
        final Observer.Listener nobody = new Observer.Listener() {
            @Override
            public void onCaughtUp(EngineHost host) {}

            @Override
            public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}
        };
        try (Observer observer = new Observer(
                source(new ClusterAddress(List.of(here), "127.0.0.1")),
                driver.aeronDirectoryName(),
                Strategies::create,
                (session, buffer, offset, length) -> {},
                (position, timeNs, hash) -> {},
                nobody)) {
            client.await(() -> {
                if (client.writer.acknowledged() == client.writer.lastSequence()) {
                    client.writer.commit(client.writer.begin(new CheckpointRequestEncoder()));
                }
                return observer.ask(host -> host.guard().agreed()) > 0;
            });
            assertThat((long) observer.ask(host -> host.guard().contradicted())).isZero();
        }
    }

    /** Its answer was lost, and the edge that is asked again has not read the log yet. */
    @Test
    void commandSaidAgainIsCarriedOutOnce() throws Exception {
        final ClusterAddress cluster = new ClusterAddress(List.of(here), "127.0.0.1");
        final ClusterAddress away = new ClusterAddress(List.of("127.0.0.1:" + FreePorts.reserve(10)), "127.0.0.1");
        final LogInput command = CommandEncoder.checkpoint();
        final CellHistory first = new CellHistory(EDGE);
        final CellHistory second = new CellHistory(EDGE);
        try (RuntimeDirectory runtime = new RuntimeDirectory("edges");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                LiveEventStream reading = observer(cluster, driver, first);
                LiveEventStream notReading = observer(away, driver, second);
                ClusterDesk desk = desk(cluster, driver, first, reading::ask)) {
            desk.submit("operator", KEY, command, false);
            first.outcomes().of(KEY).get(LIMIT_NS, TimeUnit.NANOSECONDS);

            final AtomicReference<LiveEventStream> latest = new AtomicReference<>(notReading);
            final AtomicInteger questions = new AtomicInteger();
            final Replica replica = new Replica() {
                @Override
                public <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
                    questions.incrementAndGet();
                    return latest.get().ask(question);
                }
            };
            try (ClusterDesk other = desk(cluster, driver, second, replica)) {
                other.submit("operator", KEY, command, false);
                Await.until("the desk to ask the lagging replica again", () -> questions.get() > 1);
                try (LiveEventStream caughtUp = observer(cluster, driver, second)) {
                    latest.set(caughtUp);
                    second.outcomes().of(KEY).get(LIMIT_NS, TimeUnit.NANOSECONDS);
                    other.submit("operator", KEY + 1, command, false);
                    second.outcomes().of(KEY + 1).get(LIMIT_NS, TimeUnit.NANOSECONDS);
                    assertThat((long)
                                    caughtUp.ask(host -> host.state().sources().lastSequence(EDGE)))
                            .isEqualTo(2);
                }
            }
        }
    }

    /** Whoever stops trading does not wait until an edge that has just started has read the log. */
    @Test
    void urgentCommandIsCarriedOutBeforeTheLogIsRead() throws Exception {
        final ClusterAddress cluster = new ClusterAddress(List.of(here), "127.0.0.1");
        final ClusterAddress away = new ClusterAddress(List.of("127.0.0.1:" + FreePorts.reserve(10)), "127.0.0.1");
        final LogInput command = CommandEncoder.checkpoint();
        final CellHistory first = new CellHistory(ANOTHER_EDGE);
        final CellHistory second = new CellHistory(ANOTHER_EDGE);
        try (RuntimeDirectory runtime = new RuntimeDirectory("urgent");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                LiveEventStream reading = observer(cluster, driver, first);
                LiveEventStream notReading = observer(away, driver, second);
                ClusterDesk desk = desk(cluster, driver, first, reading::ask);
                ClusterDesk other = desk(cluster, driver, second, notReading::ask)) {
            desk.submit("operator", KEY, command, false);
            first.outcomes().of(KEY).get(LIMIT_NS, TimeUnit.NANOSECONDS);
            other.submit("operator", KEY + 1, command, true);
            final Outcome outcome = second.outcomes().of(KEY + 1).get(LIMIT_NS, TimeUnit.NANOSECONDS);
            assertThat(outcome.reason()).isEqualTo(RejectReason.NONE);
            first.outcomes().of(KEY + 1).get(LIMIT_NS, TimeUnit.NANOSECONDS);
        }
    }

    private static ClusterDesk desk(ClusterAddress cluster, MediaDriver driver, CellHistory history, Replica replica)
            throws IOException {
        return new ClusterDesk(
                cluster,
                driver.aeronDirectoryName(),
                history,
                replica,
                PrincipalsSource.inFile(directory.resolve("principals")));
    }

    private static ObservedLog source(ClusterAddress cluster) throws IOException {
        return ObservedLog.of(cluster, directory.resolve("principals"));
    }

    private static LiveEventStream observer(ClusterAddress cluster, MediaDriver driver, CellHistory history)
            throws IOException {
        final LiveEventStream stream = new LiveEventStream(
                source(cluster), driver.aeronDirectoryName(), Strategies::create, StreamStart.BEGINNING, null);
        stream.start(history);
        return stream;
    }

    private static final class Client implements ClusterLink.Listener, AutoCloseable {
        private final LogWriter writer;
        private final ClusterLink link;
        private int sessions;

        private Client(MediaDriver driver, String name, int sourceId) throws IOException {
            writer = new LogWriter(sourceId, WriterId.draw(), WINDOW);
            link = new ClusterLink(
                    new ClusterAddress(List.of(here), "127.0.0.1"),
                    Principals.read(directory.resolve("principals")).require(name),
                    driver.aeronDirectoryName(),
                    this);
        }

        private void carryOut(long number) {
            await(() -> writer.hasRoom(1));
            assertThat(writer.commit(writer.begin(new CheckpointRequestEncoder())))
                    .isEqualTo(number);
            await(() -> writer.acknowledged() == number);
        }

        /** Sends one message for each of {@link #MANY_SHARDS} ids, and requires that all are accepted. */
        private void sendMany(BiFunction<LogWriter, Integer, MessageEncoderFlyweight> message) {
            for (int id = 0; id < MANY_SHARDS; id++) {
                await(() -> writer.isStarted() && writer.hasRoom(1));
                writer.commit(message.apply(writer, id));
            }
            await(() -> writer.acknowledged() == writer.lastSequence());
            assertThat(writer.rejections()).isZero();
        }

        private void await(BooleanSupplier condition) {
            final long untilNs = System.nanoTime() + LIMIT_NS;
            while (!condition.getAsBoolean()) {
                assertThat(System.nanoTime()).as("not in time").isLessThan(untilNs);
                link.poll(ProcessClock.epochNs());
                writer.poll(ProcessClock.epochNs(), link);
                LockSupport.parkNanos(PAUSE_NS);
            }
        }

        @Override
        public void onSessionOpened() {
            sessions++;
            writer.onSessionOpened(ProcessClock.epochNs());
        }

        @Override
        public void onSessionLost() {
            writer.onSessionLost();
        }

        @Override
        public void onNewLeader(int memberId) {
            writer.onNewLeader(ProcessClock.epochNs());
        }

        @Override
        public void onMessage(DirectBuffer buffer, int offset, int length) {
            writer.onMessage(ProcessClock.epochNs(), buffer, offset);
        }

        @Override
        public void close() {
            link.close();
        }
    }
}
