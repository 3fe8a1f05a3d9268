package io.lockstep.gatewayegress.conformance;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Places a run's orders, and removes them and their position. It cancels only by its own ids, and closes only its own fills. */
final class TestOrders {
    private static final long WINDOW_NS = 5 * Probe.SECOND_NS;
    private static final int UNIT_DECIMALS = 8;
    private static final int CLOSE_ATTEMPTS = 3;

    enum Kind {
        RESTING(OrderType.LIMIT, false),
        /** An IOC order far from the market, which leaves nothing behind even if the venue wrongly accepts it. */
        IMMEDIATE(OrderType.LIMIT, false),
        ENTRY(OrderType.MARKET, false),
        EXIT(OrderType.MARKET, true),
        TARGET(OrderType.LIMIT, true),
        STOP(OrderType.STOP_MARKET, true);

        private final OrderType type;
        private final boolean closes;

        Kind(OrderType type, boolean closes) {
            this.type = type;
            this.closes = closes;
        }
    }

    private final Probe probe;
    private final TestPlan plan;
    private final VenueShard shard;
    private final Map<AttemptId, Kind> sent = new LinkedHashMap<>();

    /** The executed quantities that queries returned, for fills that the stream missed. */
    private final Map<AttemptId, Long> queriedLots = new HashMap<>();

    private long lastOrderId;
    private long stopTicks;
    private int unanswered;
    private long inDoubtUntilNs;
    private BigDecimal heldAtStart = BigDecimal.ZERO;

    TestOrders(Probe probe, TestPlan plan) {
        this.probe = probe;
        this.plan = plan;
        shard = plan.shard();
        stopTicks = plan.awayTicks(TestPlan.AWAY_PERCENT);
        lastOrderId = TimeUnit.NANOSECONDS.toMillis(plan.startNs());
    }

    /** Reads the holdings before the first order, and returns whether there is a position. Spot coins are not one. */
    boolean begin() throws CheckEnded {
        heldAtStart = held();
        return !shard.isSpot() && heldAtStart.signum() != 0;
    }

    AttemptId newId(Kind kind) {
        return new AttemptId(shard.shardId(), ++lastOrderId, kind == Kind.STOP ? ClientOrderId.STOP_ATTEMPT : 1);
    }

    String name(AttemptId id) {
        return id.clientOrderId(plan.cell());
    }

    /** Sets the trigger price of further stops. */
    void moveStopsTo(long ticks) {
        stopTicks = ticks;
    }

    /** Places an order that the venue must accept. */
    AttemptId place(Kind kind) throws CheckEnded {
        final AttemptId id = newId(kind);
        Probe.value("placing a " + kind.type + " order", place(id, kind, false));
        return id;
    }

    VenueAnswer<VenueOrder> place(AttemptId id, Kind kind, boolean isExpired) throws CheckEnded {
        return place(id, kind, isExpired, 0);
    }

    VenueAnswer<VenueOrder> placeLarger(AttemptId id, Kind kind, long excessLots) throws CheckEnded {
        return place(id, kind, false, excessLots);
    }

    private VenueAnswer<VenueOrder> place(AttemptId id, Kind kind, boolean isExpired, long excessLots)
            throws CheckEnded {
        final long lots = kind.closes ? closableLots() : plan.lots();
        if (lots <= 0) {
            throw CheckEnded.failed("there is no test position to close");
        }
        return probe.ask(then -> send(id, kind, lots + excessLots, isExpired, then));
    }

    /** An expired order is young enough for the venues' default window of 5 s, so only its own deadline rejects it. */
    void send(AttemptId id, Kind kind, long lots, boolean isExpired, Consumer<VenueAnswer<VenueOrder>> then) {
        final long committedNs = probe.nowNs() - (isExpired ? 3 * Probe.SECOND_NS : 0);
        final PlaceRequest request = new PlaceRequest(
                id,
                0,
                (plan.direction() > 0) == kind.closes ? Side.SELL : Side.BUY,
                kind.type,
                kind == Kind.IMMEDIATE ? TimeInForce.IOC : TimeInForce.GTC,
                kind == Kind.RESTING,
                kind.closes,
                switch (kind) {
                    case ENTRY, EXIT -> 0;
                    case STOP -> stopTicks;
                    case TARGET -> plan.awayTicks(-TestPlan.AWAY_PERCENT);
                    case RESTING, IMMEDIATE -> plan.awayTicks(TestPlan.AWAY_PERCENT - (id.attempt() == 2 ? 1 : 0));
                },
                lots,
                committedNs,
                committedNs + (isExpired ? Probe.SECOND_NS : WINDOW_NS),
                0);
        sent.putIfAbsent(id, kind);
        unanswered++;
        probe.session.place(probe.nowNs(), request, shard, answer -> {
            unanswered--;
            if (answer instanceof VenueAnswer.Unknown<VenueOrder>) {
                inDoubtUntilNs = Math.max(inDoubtUntilNs, request.deadlineNs());
            }
            then.accept(answer);
        });
    }

    VenueAnswer<VenueOrder> cancel(AttemptId id) throws CheckEnded {
        return probe.ask(then -> probe.session.cancel(probe.nowNs(), id, shard, then));
    }

    VenueAnswer<VenueOrder> query(AttemptId id) throws CheckEnded {
        return probe.ask(then -> probe.session.query(probe.nowNs(), id, shard, then));
    }

    /** The client ids of all open orders on the symbol. */
    List<String> listed() throws CheckEnded {
        return probe
                .<List<VenueOrder>>get(
                        "open orders", then -> probe.session.openOrdersAndStops(probe.nowNs(), shard, then))
                .stream()
                .map(VenueOrder::clientOrderId)
                .toList();
    }

    boolean hasForeignOrders() throws CheckEnded {
        return !sent.keySet().stream().map(this::name).toList().containsAll(listed());
    }

    /** By how many lots the holdings have grown in the test's direction. */
    BigDecimal gainedLots() throws CheckEnded {
        return held().subtract(heldAtStart).multiply(BigDecimal.valueOf(plan.direction()));
    }

    boolean areHoldingsCurrent() throws CheckEnded {
        return gainedLots().subtract(ownLots()).abs().subtract(roundingLots()).compareTo(BigDecimal.ONE) < 0;
    }

    /** Each fee in the base asset was rounded up by less than a unit, which stays in the wallet. */
    BigDecimal roundingLots() {
        return lots(BigInteger.valueOf(probe.events.fills().stream()
                .filter(fill -> shard.isSpot() && fill.feeAsset().equals(shard.baseAsset()))
                .count()));
    }

    private BigDecimal held() throws CheckEnded {
        if (shard.isSpot()) {
            return probe
                    .<List<VenueBalance>>get("balances", then -> probe.session.balances(probe.nowNs(), then))
                    .stream()
                    .filter(each -> each.asset().equals(shard.baseAsset()))
                    .map(each -> lots(each.exactWalletUnits()))
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
        }
        return probe
                .<List<VenuePosition>>get("positions", then -> probe.session.positions(probe.nowNs(), then))
                .stream()
                .filter(each -> each.symbol().equals(shard.symbol()))
                .filter(each -> VenueShard.positionSide(each.side().name()) == shard.positionSide())
                .map(each -> lots(BigInteger.valueOf(each.quantityUnits())))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private BigDecimal lots(BigInteger units) {
        return new BigDecimal(units, UNIT_DECIMALS + shard.quantityExponent());
    }

    /** The position of this run's fills, net of fees in the base asset. */
    BigDecimal ownLots() {
        BigDecimal lots = BigDecimal.ZERO;
        for (final AttemptId id : sent.keySet()) {
            final long filled = Math.max(probe.events.filledLots(name(id)), queriedLots.getOrDefault(id, 0L));
            final long feeUnits = probe.events.fills(name(id)).stream()
                    .filter(fill -> shard.isSpot() && fill.feeAsset().equals(shard.baseAsset()))
                    .mapToLong(VenueTrade::feeUnits)
                    .sum();
            lots = lots.add(BigDecimal.valueOf(sent.get(id).closes ? -filled : filled))
                    .subtract(lots(BigInteger.valueOf(feeUnits)));
        }
        return lots;
    }

    /** Both the fills and the holdings must show it, so that neither other coins nor an unseen exit lead to a wrong sale. */
    long closableLots() throws CheckEnded {
        return ownLots().min(gainedLots()).longValue() / plan.stepLots() * plan.stepLots();
    }

    void cancelOpen() throws CheckEnded {
        final boolean areGone = probe.eventually(() -> {
            final List<String> listed = listed();
            final List<AttemptId> open = sent.keySet().stream()
                    .filter(id -> listed.contains(name(id)))
                    .toList();
            for (final AttemptId id : open) {
                cancel(id);
            }
            return open.isEmpty();
        });
        if (!areGone) {
            throw CheckEnded.failed("a test order cannot be cancelled");
        }
    }

    /** Returns what may be left at the venue. A failure to cancel does not prevent closing. */
    List<String> cleanUp() {
        final List<String> leftovers = new ArrayList<>();
        if (sent.isEmpty()) {
            return leftovers;
        }
        try {
            awaitOutcomes();
            cancelOpen();
        } catch (CheckEnded e) {
            leftovers.add("cancel any order on " + shard.symbol() + " with a client id like "
                    + name(new AttemptId(shard.shardId(), lastOrderId, 1)) + " (" + e.getMessage() + ")");
        }
        try {
            closePosition();
        } catch (CheckEnded e) {
            leftovers.add("check for a test position of " + Decimals.plain(plan.lots(), shard.quantityExponent()) + " "
                    + shard.symbol() + ", and close it (" + e.getMessage() + ")");
        }
        return leftovers;
    }

    /** An order without a response can arrive until its deadline, and lists lag behind responses. */
    private void awaitOutcomes() throws CheckEnded {
        probe.await(2 * Probe.SETTLE_NS, () -> unanswered == 0 && probe.nowNs() > inDoubtUntilNs);
        probe.pause(Probe.SECOND_NS);
    }

    void closePosition() throws CheckEnded {
        String failure = "the holdings do not match the test's fills";
        for (int attempt = 0; ; attempt++) {
            for (final AttemptId id : sent.keySet()) {
                if ((id.isStop() || probe.events.end(name(id)).isEmpty())
                        && query(id) instanceof VenueAnswer.Ok<VenueOrder>(var order)
                        && !order.filledQuantity().isEmpty()) {
                    queriedLots.put(id, Decimals.parse(order.filledQuantity(), shard.quantityExponent()));
                }
            }
            if (!shard.isSpot() && ownLots().signum() < 0 && gainedLots().signum() < 0) {
                throw CheckEnded.failed("a reduce-only order has reversed the position");
            }
            if (ownLots().max(gainedLots().subtract(roundingLots())).longValue() < plan.stepLots()) {
                return;
            }
            if (attempt == CLOSE_ATTEMPTS) {
                throw CheckEnded.failed(failure);
            }
            if (closableLots() > 0) {
                failure = "the last closing order: " + Probe.describe(place(newId(Kind.EXIT), Kind.EXIT, false));
            }
            awaitOutcomes();
        }
    }
}
