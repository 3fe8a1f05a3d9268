package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.Node;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.venue.exchange.listing.Listing;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What the exchanges and the market do to a world with programs. Each fault lasts up to 25 s, and prices move on meanwhile. */
final class ExchangeFaults {
    private static final long AMBUSH_NS = 3 * VirtualTime.SECOND;
    private static final long TREND_STEP_NS = VirtualTime.SECOND / 2;
    private static final long OUTAGE_JUMP_PPM = 40_000;

    private record Due(long atNs, BooleanSupplier isEarly, Runnable action) {}

    private final World world;
    private final ClusterObserver observer;
    private final List<Due> beginnings = new ArrayList<>();
    private final List<Due> endings = new ArrayList<>();
    private final int[] silences;
    private long trendPpm;

    ExchangeFaults(World world, ClusterObserver observer) {
        this.world = world;
        this.observer = observer;
        silences = new int[world.markets().size()];
        world.market().silence(id -> silences[id] > 0);
    }

    /** Half of the faults wait for a fill whose hedge is still due. Half strike a hedged leg, and half of the outages come with a jump of all prices. */
    void strike(Action.Kind kind, TradedMarket drawn, SplittableRandom random) {
        beginnings.add(new Due(world.time().nowNs() + random.nextInt(2) * AMBUSH_NS, this::isAnyHedgeDue, () -> {
            final TradedMarket market = HedgedLegs.any(world, random)
                    .filter(_ -> random.nextBoolean())
                    .map(leg -> world.markets().get(leg.shardId()))
                    .orElse(drawn);
            final long durationNs = durationNs(kind, random);
            observer.onAction(kind + " at shard " + market.id() + " for " + durationNs / VirtualTime.MS + " ms");
            endings.add(new Due(world.time().nowNs() + durationNs, () -> false, begin(kind, market, random)));
            if (silences[market.id()] > 0 && random.nextBoolean()) {
                final long ppm = random.nextLong(-OUTAGE_JUMP_PPM, OUTAGE_JUMP_PPM);
                observer.onAction("all prices jump by " + ppm + " ppm");
                world.market().jumpAll(ppm);
            }
        }));
    }

    /** A margin call outlasts the ten seconds in which the gateway may not have read the withdrawal. */
    private static long durationNs(Action.Kind kind, SplittableRandom random) {
        return kind == Action.Kind.MARGIN_CALL
                ? random.nextLong(15, 26) * VirtualTime.SECOND
                : random.nextLong(List.of(3, 10, 25).get(random.nextInt(3)) * VirtualTime.SECOND);
    }

    private boolean isAnyHedgeDue() {
        return HedgeFigures.positions(world.engine()).stream().anyMatch(HedgedPosition::isImbalanced);
    }

    void poll() {
        runDue(beginnings);
        runDue(endings);
        if (trendPpm != 0 && world.time().nowNs() % TREND_STEP_NS == 0) {
            world.market().jumpAll(trendPpm);
        }
    }

    private void runDue(List<Due> all) {
        for (Due due : List.copyOf(all)) {
            if (world.time().nowNs() >= due.atNs || due.isEarly.getAsBoolean()) {
                all.remove(due);
                due.action.run();
            }
        }
    }

    void endAll() {
        beginnings.clear();
        endings.forEach(each -> each.action.run());
        endings.clear();
    }

    /** Returns the action that ends it. */
    private Runnable begin(Action.Kind kind, TradedMarket market, SplittableRandom random) {
        final List<TradedMarket> exchange = world.markets().ofExchange(market.exchangeIndex());
        final List<TradedMarket> silent = random.nextBoolean() ? exchange : List.of();
        return switch (kind) {
            case OUTAGE -> trouble(exchange, silent, isOn -> cut(market, true, isOn));
            case LOST_RESPONSES -> trouble(exchange, List.of(), isOn -> cut(market, false, isOn));
            case MAINTENANCE -> trouble(exchange, silent, world.venue(market)::setMaintenance);
            case FEED_DOWN -> trouble(List.of(market), List.of(market), _ -> {});
            case REJECTIONS ->
                trouble(
                        List.of(market),
                        List.of(),
                        isOn -> setClosed(world.venue(market).listing(market), isOn));
            case MARGIN_WITHDRAWAL -> withdraw(market, random.nextInt(50, 100));
            case MARGIN_CALL -> withdraw(largestHedgedDerivative().orElse(market), random.nextInt(97, 101));
            case UNLISTED_CHANGE -> {
                world.troubles().begin(exchange).run();
                yield takeOut(market, Math.min(7, world.venue(market).freeUnits(market) / RandomLimits.USDT), false);
            }
            case TREND -> trend((random.nextBoolean() ? 1 : -1) * random.nextLong(1_000, 4_000));
            default -> throw new IllegalArgumentException(kind + " is no fault of an exchange");
        };
    }

    private Optional<TradedMarket> largestHedgedDerivative() {
        return HedgeFigures.positions(world.engine()).stream()
                .flatMap(each -> Stream.of(each.first(), each.second()))
                .filter(leg -> !leg.shard().instrument().kind().isSpot())
                .max(Comparator.comparingLong(
                        leg -> Math.abs(leg.shard().position().costUnits())))
                .map(leg -> world.markets().get(leg.shard().shardId()));
    }

    private Runnable trouble(List<TradedMarket> affected, List<TradedMarket> silent, Consumer<Boolean> fault) {
        final Runnable end = world.troubles().begin(affected);
        silent.forEach(each -> silences[each.id()]++);
        fault.accept(true);
        return () -> {
            fault.accept(false);
            silent.forEach(each -> silences[each.id()]--);
            silent.forEach(each -> world.market().jump(each.id(), 0)); // a feed begins with the current quote
            end.run();
        };
    }

    private void cut(TradedMarket market, boolean losesRequests, boolean isOn) {
        final BiConsumer<Node, Node> change = isOn ? world.network()::cut : world.network()::heal;
        for (Node gateway : List.of(Node.GATEWAY_1, Node.GATEWAY_2)) {
            change.accept(Node.venue(market.exchangeIndex()), gateway);
            if (losesRequests) {
                change.accept(gateway, Node.venue(market.exchangeIndex()));
            }
        }
    }

    /** No feed reports this, so the cell cannot foresee the rejections. */
    private static void setClosed(Listing listing, boolean isClosed) {
        listing.change(listing.rules()
                .withTerms(listing.rules()
                        .terms()
                        .withStatus(isClosed ? InstrumentStatus.CLOSED : InstrumentStatus.TRADING)));
    }

    /** The holder takes most of the free USDT out, and brings it back later. */
    private Runnable withdraw(TradedMarket market, int percent) {
        return takeOut(market, world.venue(market).freeUnits(market) / RandomLimits.USDT * percent / 100, true);
    }

    /** @param isListed whether the exchange's history shows the change. Otherwise it is a difference from the cell's ledger */
    private Runnable takeOut(TradedMarket market, long usdt, boolean isListed) {
        final ModelledVenue venue = world.venue(market);
        final BigDecimal amount = BigDecimal.valueOf(usdt);
        final Consumer<BigDecimal> transfer = change -> {
            if (change.signum() != 0) {
                world.troubles().onTransfer(market);
                venue.exchange()
                        .accounts()
                        .transfers()
                        .transfer(
                                venue.account(market).name(),
                                venue.listing(market).market(),
                                "USDT",
                                change,
                                isListed);
            }
        };
        transfer.accept(amount.negate());
        return () -> transfer.accept(amount);
    }

    /** All coins move by up to 0.8% a second. */
    private Runnable trend(long ppm) {
        trendPpm = ppm;
        return () -> trendPpm = 0;
    }
}
