package io.lockstep.cell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.services.ChildOutput;
import io.lockstep.services.PlainOrder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three members in this JVM, the paper venue, the feed and the gateways each a process: something dies while orders are in
 * flight, trading goes on, and in the end the venue's ledger and the members' logs agree about every order.
 *
 * <p>Every wait is limited to a minute by {@link TradingCell#await}.
 */
@Tag("slow")
final class ThreeMembersTest {
    /** A slow venue: nearly always some order is on its way there, and some answer on its way back. */
    private static final List<String> SLOW_VENUE = List.of("latency.entry=60ms", "latency.response=200ms");

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int SOME_ORDERS = 40;
    private static final int ORDERS_OF_A_DESK = 25;

    /** Why risk may refuse a good order for a moment: the market's doing, or a busy machine's. */
    private static final Set<RejectReason> PASSING = EnumSet.of(
            RejectReason.SELF_TRADE,
            RejectReason.ORDER_RATE,
            RejectReason.STALE_BOOK,
            RejectReason.NO_GATEWAY,
            RejectReason.SHARD_IN_DOUBT);

    /** In 10^-5 of the base asset: strategies want round quantities. */
    private static final long ODD_LOTS = 777;

    /**
     * All that a JVM may do otherwise: nothing is compiled, another collector, every object has the same identity hash, and
     * sets that have no order are gone through in another.
     */
    private static final List<String> OTHER_JVM = ChildProcess.jvmArguments(
            List.of("-Xint", "-XX:+UseParallelGC", "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2"));

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private TradingCell trading;

    @BeforeEach
    void start() throws IOException {
        final Cell.Market market = new Cell.Market("synthetic", "2", 7); // most of the time is spent waiting for fills
        trading = new TradingCell(
                new Cell(
                        directory,
                        new Cell.Plan(market, null, 1, 1, SLOW_VENUE, List.of()),
                        (id, settings) -> new InProcessMember(settings)),
                event -> {});
        awaitOrders();
    }

    @AfterEach
    void stop() {
        trading.close();
    }

    @Test
    void leaderKilledWhileOrdersAreInFlight() throws IOException {
        final CellProcess killed = trading.killLeader();
        awaitOrders();
        killed.start();
        awaitOrders();

        // More, where the machine held up the next leader for longer than a heartbeat's timeout.
        assertTrue(finish().leaderChanges() >= 1);
        for (final String process : List.of("feed-1", "gateway-1")) {
            final String log = Files.readString(trading.cell().logs().resolve(process + ".log"));
            assertFalse(log.contains("failed to add new leader"), process + " did not follow the leader: " + log);
        }
    }

    @Test
    @Tag("long")
    void followerKilledCatchesUpAndAnotherJvmReplaysTheSameState() throws IOException, InterruptedException {
        final CellProcess follower = follower();
        follower.kill();
        awaitOrders();
        follower.start();

        // The end of the run waits until all three report the same hash at the same position.
        finish();
        ChildOutput.of(ChildProcess.command(
                OTHER_JVM, ArchiveMain.class.getName(), List.of("verify", "--data-dir", directory.toString())));
    }

    @Test
    @Tag("long")
    void allMembersKilledAndStartedAgain() throws IOException {
        trading.cell().members().forEach(CellProcess::kill);
        for (final CellProcess member : trading.cell().members()) {
            member.start();
        }
        awaitOrders();

        // Two, where the last two found the time to elect one of them before they were killed.
        assertTrue(finish().leaderChanges() >= 1);
    }

    @Test
    void gatewayKilledBetweenSendAndReport() throws IOException {
        killGatewayWithAnOrderSent();
        trading.await("the lease's end", () -> trading.observer().view().inDoubt() > 0);
        trading.cell().gateway().start();
        trading.await("an end of all doubt", () -> trading.observer().view().inDoubt() == 0);
        awaitOrders();

        finish();
    }

    @Test
    @Tag("long")
    void anotherGatewayTakesOver() throws IOException {
        final CellProcess other = trading.cell().gatewayProcess(2);
        other.start();
        try {
            awaitOrders();
            killGatewayWithAnOrderSent();
            awaitOrders();
            // The first is there again beside the second, which has the leases.
            trading.cell().gateway().start();
            awaitOrders();
            finish();
        } finally {
            other.stop();
        }
    }

    @Test
    @Tag("long")
    void gatewayThatLostItsSessionWhilePausedSendsNothingStale() throws IOException {
        final ChildProcess gateway = (ChildProcess) trading.cell().gateway();
        awaitArrival();
        gateway.pause();
        trading.await("the lease's end", () -> trading.observer().view().inDoubt() > 0);
        gateway.resume();
        trading.await("an end of all doubt", () -> trading.observer().view().inDoubt() == 0);
        awaitOrders();

        finish();
    }

    @Test
    @Tag("long")
    void feedKilledAndStartedAgain() throws IOException {
        trading.cell().feeds().getFirst().kill();
        trading.await(
                "a market that is known to be stale",
                () -> trading.observer().view().shards().stream()
                        .noneMatch(shard -> shard.feed().equals("SYNCED")));
        trading.cell().feeds().getFirst().start();
        awaitOrders();

        finish();
    }

    /** Nothing dies in these, so one cell does for all. */
    @Test
    void operatorsCommand() throws IOException {
        commandsMeanWhatTheyNameInThisCell();
        twoDesksCommandAsOneSource();
        leaveAnOrderThatWouldWaitForEver();

        finish();
        assertEquals(2 * ORDERS_OF_A_DESK, ordersOfDesks());
    }

    /** Each command of each is carried out once: what one has said is not taken for what the other has. */
    private void twoDesksCommandAsOneSource() throws IOException {
        clearTheShardForDesks();
        try (OperatorDesk one = desk();
                OperatorDesk other = desk()) {
            final CompletableFuture<Void> first = CompletableFuture.runAsync(() -> submitSome(one));
            submitSome(other);
            first.join();
            trading.await("their orders at the venue", () -> ordersOfDesks() >= 2 * ORDERS_OF_A_DESK);
        }
    }

    /** Market orders would meet the maker's quotes, and one that was accepted could be too late for the venue. */
    private void clearTheShardForDesks() throws IOException {
        trading.commands().tell("maker-btc-spot", StrategyAction.STOP);
        final CellConfig here = CellConfig.load(trading.cell().cellFile(), List.of());
        final CellConfig.Shard shard = here.shard(0);
        final CellConfig.Limits usual = shard.limits();
        final CellConfig.Limits patient = new CellConfig.Limits(
                usual.maxOrder(),
                usual.maxOrderNotional(),
                usual.priceCollarPpm(),
                usual.maxPosition(),
                usual.maxOrders(),
                usual.windowNs(),
                usual.staleAfterNs(),
                PATIENCE_NS);
        final List<CellConfig.Shard> shards =
                List.of(new CellConfig.Shard(0, shard.accountId(), shard.instrumentId(), patient));
        try (OperatorDesk desk = desk();
                OperatorDesk second = desk("operator-2", 201)) {
            final CellApply loosen =
                    new CellApply(desk, new CellConfig(here.instruments(), shards, List.of()), PATIENCE_NS);
            assertThrows(IOException.class, loosen::apply, "it must wait for a second person");
            final ChangeDecidedEncoder consent = second.begin(new ChangeDecidedEncoder());
            assertEquals(
                    RejectReason.NONE,
                    second.carryOut(consent.changeId(desk.pendingChange()).approved((short) 1)));
        }
    }

    /** Names and units are the cell's, whatever file is at hand; one that is another cell's changes nothing. */
    private void commandsMeanWhatTheyNameInThisCell() throws IOException {
        final Commands commands = trading.commands();
        assertEquals(
                "maker-btc-spot: quantityLots 0.01 BTC → 0.02 BTC",
                commands.set("Maker-BTC-spot", "quantitylots", "0.02"));
        final IOException unknown =
                assertThrows(IOException.class, () -> commands.tell("somebody-elses", StrategyAction.PAUSE));
        assertTrue(String.valueOf(unknown.getMessage()).contains("Use one of [maker-btc-spot, "), unknown::getMessage);

        final CellConfig here = CellConfig.load(trading.cell().cellFile(), List.of());
        final CellConfig other = new CellConfig(
                here.instruments(),
                here.shards(),
                here.strategies().stream()
                        .map(strategy -> new CellConfig.Strategy(
                                strategy.id(),
                                "my-" + strategy.name(),
                                strategy.kind(),
                                strategy.shardIds(),
                                strategy.start(),
                                strategy.parameters()))
                        .toList());
        try (OperatorDesk desk = desk()) {
            final IOException refused =
                    assertThrows(IOException.class, () -> new CellApply(desk, other, PATIENCE_NS).apply());
            assertTrue(String.valueOf(refused.getMessage()).contains("describes another cell"), refused::getMessage);
            final IOException twice =
                    assertThrows(IOException.class, () -> new CellApply(desk, withTwin(here), PATIENCE_NS).apply());
            assertTrue(String.valueOf(twice.getMessage()).contains("shard 99: another one has"), twice::getMessage);
        }
        assertEquals(
                "maker-btc-spot: quantityLots 0.02 BTC → 0.01 BTC",
                commands.set("maker-btc-spot", "quantityLots", "0.01"));
    }

    /** With a shard that has account and instrument of its first one. */
    private static CellConfig withTwin(CellConfig cell) {
        final CellConfig.Shard first = cell.shards().getFirst();
        final List<CellConfig.Shard> shards = new ArrayList<>(cell.shards());
        shards.add(new CellConfig.Shard(99, first.accountId(), first.instrumentId(), first.limits()));
        return new CellConfig(cell.instruments(), shards, cell.strategies());
    }

    /** A stop order far from the market, which must not keep the cell from its end. */
    private void leaveAnOrderThatWouldWaitForEver() throws IOException {
        try (OperatorDesk desk = desk()) {
            submit(
                    desk,
                    message -> PlainOrder.encode(
                                    message, 0, Side.SELL, OrderType.STOP_MARKET, TimeInForce.GTC, 0, ODD_LOTS)
                            .triggerTicks(1_000_000));
        }
    }

    private OperatorDesk desk() throws IOException {
        return desk("operator", 200);
    }

    private OperatorDesk desk(String principal, int sourceId) throws IOException {
        return new OperatorDesk(new OperatorConfig(
                trading.cell().address(), trading.cell().principals(), principal, sourceId, PATIENCE_NS));
    }

    private static void submitSome(OperatorDesk desk) {
        for (int i = 0; i < ORDERS_OF_A_DESK; i++) {
            final Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
            submit(
                    desk,
                    message -> PlainOrder.encode(message, 0, side, OrderType.MARKET, TimeInForce.IOC, 0, ODD_LOTS));
        }
    }

    /** Until it is accepted, as long as risk refuses it for a reason that passes. */
    private static void submit(OperatorDesk desk, Consumer<SubmitOrdersEncoder> order) {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        try {
            while (true) {
                final SubmitOrdersEncoder message = desk.begin(new SubmitOrdersEncoder());
                order.accept(message);
                final RejectReason reason = desk.carryOut(message);
                if (reason == RejectReason.NONE) {
                    return;
                }
                assertTrue(PASSING.contains(reason) && System.nanoTime() < untilNs, "an order was refused: " + reason);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long ordersOfDesks() throws IOException {
        return VenueLedgerFile.read(trading.cell().ledger()).stream()
                .filter(line -> line.isOrder() && line.quantity(-5) == ODD_LOTS)
                .count();
    }

    private CellReport finish() throws IOException {
        Fills.awaitOne(trading);
        final CellReport report = trading.finish();
        assertTrue(report.isGood(), report::summary);
        assertTrue(report.fills() > 0, report::summary);
        return report;
    }

    private void awaitOrders() throws IOException {
        final long wanted = trading.ledger().orders() + SOME_ORDERS;
        trading.await(
                SOME_ORDERS + " more orders at the venue",
                () -> trading.ledger().orders() >= wanted);
    }

    /** An order has just come to the venue, which is slow to answer: the gateway knows of nothing yet. */
    private void awaitArrival() throws IOException {
        final long seen = trading.ledger().orders();
        trading.await("an order at the venue", () -> trading.ledger().orders() > seen);
    }

    private void killGatewayWithAnOrderSent() throws IOException {
        awaitArrival();
        trading.killGateway();
    }

    private CellProcess follower() throws IOException {
        trading.await("a leader", () -> trading.leader() != null);
        final List<CellProcess> followers = new ArrayList<>(trading.cell().members());
        followers.remove(trading.leader());
        return followers.getFirst();
    }
}
