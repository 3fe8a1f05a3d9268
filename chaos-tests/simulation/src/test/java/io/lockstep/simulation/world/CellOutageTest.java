package io.lockstep.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.audit.CommittedOrders;
import io.lockstep.cell.audit.OrderAudit;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.Algorithm;
import io.lockstep.codecs.log.ListKind;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members, gateway and the venue's protocol in virtual time: backstops close positions while the whole cell is down. */
@Tag("slow")
final class CellOutageTest implements ClusterObserver {
    private static final WorldSettings SETTINGS = new WorldSettings(
                    new ClusterSettings(VirtualTime.SECOND, 5 * VirtualTime.SECOND, 2, 256, 50_000, 64, 0, 0),
                    0,
                    1,
                    0,
                    0,
                    0,
                    0,
                    0)
            .withPositions();

    /** By shard: two spot positions, and a long and a short derivative position. */
    private static final List<Long> LOTS = List.of(300L, 400L, 500L, -600L);

    private final CommittedOrders committed = new CommittedOrders(ModelledGateway.CELL);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"binance,false", "binance,true", "okx,false", "okx,true", "bybit,false", "bybit,true"})
    void shouldClosePositionsAtTheVenueAndBookThemOnce(String venue, boolean isHedged) throws IOException {
        try (World world = new World(SETTINGS.at(VenueRegistry.named(venue)), 7, directory, this)) {
            if (isHedged) {
                world.hedge();
            }
            world.market().deepen();
            world.start();
            world.useBackstops(10_000);
            for (int shardId = 0; shardId < LOTS.size(); shardId++) {
                open(world, shardId);
            }
            world.pass(15 * VirtualTime.SECOND); // includes a holdings check
            world.killGateway(0);
            world.pass(20 * VirtualTime.SECOND);
            assertThat(new Protection(world.engine()).positions())
                    .allMatch(each -> each.backstop().state() == BackstopState.CONFIRMED)
                    .extracting(OwnedPosition::lots)
                    .isEqualTo(LOTS);
            assertThat(world.venue().openStops()).hasSameSizeAs(LOTS);

            crossStopsDuringAnOutage(world);

            assertThat(world.isQuiet()).as(world.condition()).isTrue();
            assertThat(new Protection(world.engine()).positions()).isEmpty();
            assertThat(world.venue().openStops()).isEmpty();
            assertThat(LedgerComparison.differencesOfAllShards(world)).isEmpty();
            assertThat(committed.fills().keySet())
                    .hasSize(2 * LOTS.size())
                    .filteredOn(
                            fill -> ClientOrderId.parse(fill.clientOrderId()).attempt() == ClientOrderId.STOP_ATTEMPT)
                    .hasSameSizeAs(LOTS);
            committed.learnShards(world.engine().shards());
            final OrderAudit audit = OrderAudit.of(
                    VenueLedgerFile.read(directory.resolve(VenueLedger.FILE_NAME)), committed, ModelledGateway.CELL);
            assertThat(List.of(audit.lost(), audit.invented(), audit.duplicates()))
                    .allMatch(Collection::isEmpty);
        }
    }

    @ParameterizedTest
    @CsvSource({"binance", "okx", "bybit"})
    void shouldProtectPositionsThatWereOpenedAfterTheBackup(String venue) throws IOException {
        try (World world = new World(SETTINGS.at(VenueRegistry.named(venue)), 7, directory, this)) {
            world.market().deepen();
            world.start();
            world.useBackstops(10_000);
            world.pass(VirtualTime.SECOND);
            final List<LogEntry> log = world.cluster().agreed().entries();
            final int backup = log.size();
            IntStream.range(0, LOTS.size()).forEach(shardId -> open(world, shardId));
            world.pass(3 * VirtualTime.SECOND);
            final List<Long> triggers = Stream.of(new Protection(world.engine()).positions())
                    .map(OwnedPosition::stopTicks)
                    .toList();

            final List<String> stops = List.copyOf(world.venue().openStops());

            final DataLoss loss = new DataLoss(world, new SplittableRandom(1));
            loss.restore(backup, false);
            for (int ticks = 0; ticks < 2_000 && loss.isUnreported(); ticks++) {
                world.tick();
                loss.poll();
                log.subList(backup, log.size()).forEach(loss::onApplied);
            }
            world.pass(10 * VirtualTime.SECOND);

            assertThat(new Protection(world.engine()).positions())
                    .allMatch(each -> each.backstop().state() == BackstopState.CONFIRMED)
                    .extracting(OwnedPosition::stopTicks)
                    .isEqualTo(triggers);
            assertThat(world.venue().openStops()).hasSameSizeAs(LOTS).hasSameElementsAs(stops);
            for (int shardId = 0; shardId < LOTS.size(); shardId++) {
                world.market().jump(shardId, LOTS.get(shardId) > 0 ? -25_000 : 55_000);
            }
            world.pass(20 * VirtualTime.SECOND);
            assertThat(new Protection(world.engine()).positions()).isEmpty();
            assertThat(world.venue().openStops()).isEmpty();
        }
    }

    private void crossStopsDuringAnOutage(World world) throws IOException {
        final MemberFaults members = new MemberFaults(world, this, new SplittableRandom(1));
        IntStream.range(0, Node.MEMBERS).forEach(members::kill);
        world.network().cut(Node.GATEWAY_1, Node.VENUE); // a killed gateway restarts by itself
        world.killGateway(0);
        world.pass(2 * ModelledGateway.COUNTDOWN_NS);
        for (int shardId = 0; shardId < LOTS.size(); shardId++) {
            world.market().jump(shardId, LOTS.get(shardId) > 0 ? -25_000 : 55_000);
        }
        world.pass(VirtualTime.SECOND);
        assertThat(world.venue().openStops()).isEmpty();
        world.network().healAll();
        world.killGateway(0);
        IntStream.range(0, Node.MEMBERS).forEach(members::start);
        world.pass(40 * VirtualTime.SECOND);
    }

    /** A bracket with its stop 1% and its target 4% away. */
    private static void open(World world, int shardId) {
        final long lots = LOTS.get(shardId);
        final long ticks = world.market().bidTicks(shardId);
        final long percent = Long.signum(lots) * ticks / 100;
        final SubmitOrdersEncoder message = world.desk().begin(new SubmitOrdersEncoder());
        final var legs = message.listKind(ListKind.BRACKET).legsCount(3);
        leg(legs, shardId, lots, OrderType.MARKET);
        leg(legs, shardId, -lots, OrderType.LIMIT).priceTicks(ticks + 4 * percent);
        leg(legs, shardId, -lots, OrderType.STOP_MARKET).triggerTicks(ticks - percent);
        world.desk().say(message);
    }

    private static SubmitOrdersEncoder.LegsEncoder leg(
            SubmitOrdersEncoder.LegsEncoder legs, int shardId, long lots, OrderType type) {
        return legs.next()
                .shardId(shardId)
                .side(lots > 0 ? Side.BUY : Side.SELL)
                .quantityLots(Math.abs(lots))
                .orderType(type)
                .timeInForce(TimeInForce.GTC)
                .triggerBy(TriggerBy.QUOTE)
                .algorithm(Algorithm.NONE);
    }

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        committed.onOutput(buffer, offset);
    }

    @Override
    public void onViolation(Checker checker, String what) {
        throw new AssertionError(checker + ": " + what);
    }
}
