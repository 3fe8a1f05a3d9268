package io.lockstep.gatewayegress.conformance;

import static io.lockstep.gatewayegress.conformance.CheckEnded.skipUnless;
import static io.lockstep.gatewayegress.conformance.CheckEnded.violatedUnless;

import io.lockstep.gatewayegress.conformance.TestOrders.Kind;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueOrder.Status;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tests each {@link Assumption} through a gateway's own session, with orders of the minimum size, and then cleans up. */
public final class Conformance {
    private static final long TESTS_NS = 210 * Probe.SECOND_NS;
    private static final long CLEANUP_NS = 60 * Probe.SECOND_NS;
    private static final long COUNTDOWN_NS = 10 * Probe.SECOND_NS;
    private static final long OVERSIZED_NS = 50 * Probe.SECOND_NS;
    private static final int STOP_TRIALS = 3;

    private final TestPlan plan;
    private final Probe probe;
    private final TestOrders orders;
    private final AccountTrials account;
    private final MarginTrials margins;
    private boolean hasBegun;
    private boolean hadPosition;
    private boolean isCountingDown;
    private boolean isComplete = true;
    private boolean doStopsRest;
    private boolean doStopsFill;
    private @Nullable Boolean hasStopSurvived;

    /** Why no further test can run; empty if they can. */
    private String obstacle = "";

    private Conformance(TestPlan plan, Probe probe) {
        this.plan = plan;
        this.probe = probe;
        orders = new TestOrders(probe, plan);
        account = new AccountTrials(probe, plan, orders);
        margins = new MarginTrials(probe, plan.shard(), orders);
    }

    /** Takes at most four and a half minutes. */
    public static Findings run(
            TestPlan plan, VenueAdapter adapter, VenueKey key, Environment environment, WireJournal journal) {
        final Probe probe = new Probe(plan, adapter, key, environment, journal);
        try (probe.session) {
            return new Conformance(plan, probe).testAll();
        }
    }

    private Findings testAll() {
        final List<Findings.Finding> findings = new ArrayList<>();
        final List<String> leftovers = new ArrayList<>();
        probe.limit(TESTS_NS, true);
        try {
            for (final Assumption assumption : Assumption.values()) {
                findings.add(test(assumption));
            }
        } finally {
            probe.limit(CLEANUP_NS, false);
            stopCountdown(leftovers);
            leftovers.addAll(orders.cleanUp());
            leftovers.addAll(margins.restore());
        }
        return new Findings(findings, isComplete, leftovers);
    }

    private Findings.Finding test(Assumption assumption) {
        try {
            prepare();
            switch (assumption) {
                case PLACE -> place();
                case AMEND -> amend();
                case CANCEL -> cancel(orders.place(Kind.RESTING));
                case DUPLICATE_ID -> duplicateId();
                case EXPIRED_REQUEST -> expiredRequest(Kind.IMMEDIATE);
                case PROOF_OF_ABSENCE -> proofOfAbsence();
                case RECONNECT -> reconnect();
                case FILL -> fill();
                case BACKSTOP -> backstop();
                case DEAD_MAN_SWITCH -> deadManSwitch();
                case DEAD_MAN_SPARES_BACKSTOP -> deadManSparesBackstop();
                case BACKSTOP_OVERLAP -> backstopOverlap();
                case BACKSTOP_FILL -> backstopFill();
                case ACCOUNT_LISTS -> account.lists(doStopsRest);
                case WALLET -> account.wallet();
                case STATEMENT -> account.statement();
                case LEVERAGE -> margins.leverage();
                case ISOLATED_MARGIN -> {
                    requireNoForeignOrders();
                    margins.isolated(account);
                }
                case KEY_CHECK -> account.keyCheck();
                case TAKEOVER -> account.takeover();
                case DELISTINGS -> account.delistings();
                case OVERSIZED_BACKSTOP -> oversizedBackstop();
            }
            return new Findings.Finding(assumption, Verdict.HELD, "");
        } catch (CheckEnded e) {
            isComplete &= e.reason != CheckEnded.Cause.FAILED;
            return new Findings.Finding(
                    assumption,
                    e.reason == CheckEnded.Cause.VIOLATED ? Verdict.VIOLATED : Verdict.NOT_TESTED,
                    String.valueOf(e.getMessage()));
        }
    }

    /** Each test starts without open test orders, and with at most one order's position. That bounds the amount at stake. */
    private void prepare() throws CheckEnded {
        skipUnless(obstacle.isEmpty(), obstacle);
        try {
            if (!hasBegun) {
                hadPosition = orders.begin();
                account.begin();
                hasBegun = true;
            }
            if (hadPosition) {
                throw CheckEnded.failed(
                        "the account has a position on this symbol, which a test order could change: close it, or use another shard");
            }
            orders.cancelOpen();
            if (orders.ownLots().longValue() > plan.lots()) {
                throw CheckEnded.failed("a resting test order has traded");
            }
        } catch (CheckEnded e) {
            obstacle = String.valueOf(e.getMessage());
            throw e;
        }
    }

    private void place() throws CheckEnded {
        final AttemptId id = orders.place(Kind.RESTING);
        violatedUnless(
                probe.await(Probe.SETTLE_NS, () -> probe.events.wasOpened(orders.name(id))),
                "no event reported the new order");
        requireResting(id);
    }

    private void amend() throws CheckEnded {
        final AttemptId first = orders.place(Kind.RESTING);
        final AttemptId second = new AttemptId(first.shardId(), first.orderId(), 2);
        cancel(first);
        Probe.value("placing the replacement", orders.place(second, Kind.RESTING, false));
        requireResting(second);
    }

    private void cancel(AttemptId id) throws CheckEnded {
        requireResting(id);
        Probe.value("cancelling", orders.cancel(id));
        violatedUnless(
                awaitEnd(id, Probe.SETTLE_NS)
                        .filter(end -> end.status() == Status.CANCELLED)
                        .isPresent(),
                "no event reported the cancellation");
        violatedUnless(probe.eventually(() -> !isListed(id)), "the cancelled order is still listed");
    }

    private void duplicateId() throws CheckEnded {
        final AttemptId id = orders.place(Kind.RESTING);
        requireResting(id);
        violatedUnless(
                !(orders.place(id, Kind.IMMEDIATE, false) instanceof VenueAnswer.Ok<VenueOrder>),
                "a second order with the same id was accepted");
        violatedUnless(
                awaitEnd(id, Probe.SECOND_NS / 2).isEmpty(),
                "an order with that id ended, so the duplicate had an effect");
    }

    private void expiredRequest(Kind kind) throws CheckEnded {
        final AttemptId id = orders.newId(kind);
        final VenueAnswer<VenueOrder> answer = orders.place(id, kind, true);
        violatedUnless(
                !(answer instanceof VenueAnswer.Ok<VenueOrder>) && isUnknown(id),
                "an order was accepted 2 s after its deadline");
        if (kind != Kind.STOP) {
            orders.place(kind); // shows that the deadline was the reason
        }
    }

    private void proofOfAbsence() throws CheckEnded {
        violatedUnless(
                isUnknown(orders.newId(Kind.RESTING)), "an order that was never sent is not reported as unknown");
        final AttemptId id = orders.place(Kind.RESTING);
        cancel(id);
        violatedUnless(
                probe.eventually(() -> !isUnknown(id)),
                "a cancelled order is reported as unknown, as if it had never arrived");
    }

    private void reconnect() throws CheckEnded {
        final AttemptId id = orders.newId(Kind.RESTING);
        final List<VenueAnswer<VenueOrder>> answers = new ArrayList<>();
        orders.place(Kind.IMMEDIATE); // the order's own response is lost, so this one shows that its terms are valid
        probe.pause(Probe.SECOND_NS); // leaves room in the order rate limit
        probe.dropMessages();
        orders.send(id, Kind.RESTING, plan.lots(), false, answers::add);
        probe.pause(Probe.SECOND_NS);
        probe.reconnect();
        if (answers.size() != 1 || !(answers.getFirst() instanceof VenueAnswer.Unknown<VenueOrder>)) {
            throw CheckEnded.failed("the order was not left in doubt: " + answers);
        }
        cancel(id);
    }

    private void fill() throws CheckEnded {
        requireNoForeignOrders();
        final AttemptId id = orders.place(Kind.ENTRY);
        final Optional<StreamedEvents.End> end = awaitEnd(id, Probe.SETTLE_NS);
        violatedUnless(end.isPresent(), "no event reported the end of the market order");
        violatedUnless(
                end.get().status() != Status.FILLED || end.get().filledLots() == plan.lots(),
                "the order was reported as filled before all its fills");
        final List<VenueTrade> fills = probe.events.fills(orders.name(id));
        if (fills.isEmpty()) {
            throw CheckEnded.failed("the market order found no liquidity");
        }
        final long cursor = fills.stream().mapToLong(VenueTrade::cursor).min().orElseThrow();
        violatedUnless(
                probe.eventually(() -> terms(probe.get(
                                "trades", then -> probe.session.trades(probe.nowNs(), plan.shard(), cursor, then)))
                        .containsAll(terms(fills))),
                "the trade history lacks a streamed fill, or has other values for it");
        violatedUnless(
                probe.eventually(orders::areHoldingsCurrent), "the holdings did not change by the filled quantity");
    }

    private static List<List<Object>> terms(List<VenueTrade> fills) {
        return fills.stream()
                .map(each -> List.<Object>of(
                        each.tradeId(),
                        each.cursor(),
                        each.venueOrderId(),
                        each.side(),
                        each.priceTicks(),
                        each.quantityLots(),
                        each.feeUnits()))
                .toList();
    }

    private void backstop() throws CheckEnded {
        skipUnless(orders.ownLots().signum() > 0, "the fill test opened no position");
        final AttemptId id = orders.place(Kind.STOP);
        probe.reconnect();
        requireResting(id);
        Probe.value("cancelling the stop", orders.cancel(id));
        violatedUnless(probe.eventually(() -> !isListed(id)), "the cancelled stop is still listed");
        doStopsRest = true;
        expiredRequest(Kind.STOP);
    }

    private void deadManSwitch() throws CheckEnded {
        skipUnless(probe.session.hasDeadManSwitch(), "this market has no dead-man switch");
        requireNoForeignOrders();
        final AttemptId stop = doStopsRest ? orders.place(Kind.STOP) : null;
        final AttemptId id = orders.place(Kind.RESTING);
        requireResting(id);
        countDown(COUNTDOWN_NS);
        final long untilNs = probe.nowNs() + COUNTDOWN_NS + Probe.SETTLE_NS;
        while (awaitEnd(id, Probe.SECOND_NS).isEmpty() && probe.nowNs() < untilNs) {
            requireNoForeignOrders();
        }
        violatedUnless(
                probe.events.end(orders.name(id)).isPresent(), "the order was still open 10 s after the countdown");
        probe.pause(2 * Probe.SECOND_NS);
        hasStopSurvived = stop == null ? null : isListed(stop);
    }

    private void deadManSparesBackstop() throws CheckEnded {
        skipUnless(probe.session.hasDeadManSwitch(), "this market has no dead-man switch");
        skipUnless(hasStopSurvived != null, "the switch did not fire while a stop was resting");
        violatedUnless(
                Boolean.TRUE.equals(hasStopSurvived),
                "the stop was deleted. "
                        + (probe.session.countdownSparesStops()
                                ? "Set dead-man-switch = 0s"
                                : "The gateway already turns the switch off for a symbol with a backstop"));
    }

    private void backstopOverlap() throws CheckEnded {
        skipUnless(!plan.shard().isSpot(), "on spot, a backstop is cancelled before it is replaced");
        skipUnless(doStopsRest, "the backstop test placed no stop");
        final AttemptId first = orders.place(Kind.STOP);
        final AttemptId second = orders.newId(Kind.STOP);
        final VenueAnswer<VenueOrder> answer = orders.place(second, Kind.STOP, false);
        violatedUnless(
                !(answer instanceof VenueAnswer.Refused<VenueOrder>), "the second stop was " + Probe.describe(answer));
        requireResting(second);
        requireResting(first);
    }

    private void backstopFill() throws CheckEnded {
        skipUnless(doStopsRest, "the backstop test placed no stop");
        final StopTrial trial = new StopTrial(probe, plan, orders, 0, new ArrayList<>());
        boolean hasTriggered = false;
        for (int i = 0; i < STOP_TRIALS && !hasTriggered; i++) {
            requireNoForeignOrders();
            hasTriggered = trial.run();
        }
        doStopsFill = hasTriggered;
        if (trial.rejections().size() == STOP_TRIALS) {
            throw CheckEnded.failed("no stop next to the price was accepted: " + trial.rejections());
        }
        skipUnless(
                hasTriggered,
                "none of " + STOP_TRIALS + " stops next to the price was triggered: repeat this in a livelier market"
                        + (trial.rejections().isEmpty() ? "" : ". Not accepted: " + trial.rejections()));
    }

    /** One exchange documents both that it shrinks such an order and that it rejects it. A triggered stop is a market order. */
    private void oversizedBackstop() throws CheckEnded {
        skipUnless(!plan.shard().isSpot(), "spot has no reduce-only orders");
        skipUnless(doStopsRest, "the backstop test placed no stop");
        skipUnless(
                probe.nowNs() - plan.startNs() < TESTS_NS - OVERSIZED_NS, "the other tests have left too little time");
        requireNoForeignOrders();
        orders.closePosition();
        final StopTrial trial = new StopTrial(probe, plan, orders, plan.stepLots(), new ArrayList<>());
        trial.trade(Kind.ENTRY);
        if (doStopsFill && trial.run()) {
            return;
        }
        orders.cancelOpen(); // a rejected stop leaves the trial's target, which reserves the position
        final VenueAnswer<VenueOrder> answer = orders.placeLarger(orders.newId(Kind.EXIT), Kind.EXIT, plan.stepLots());
        violatedUnless(
                !(answer instanceof VenueAnswer.Refused<VenueOrder>),
                "such a market order was " + Probe.describe(answer));
        Probe.value("closing the position", answer);
        violatedUnless(
                probe.eventually(() -> orders.gainedLots().signum() == 0), "such a market order left a position");
    }

    private void countDown(long lengthNs) throws CheckEnded {
        isCountingDown = true;
        probe.<Long>get(
                "the dead-man switch", then -> probe.session.countDown(probe.nowNs(), plan.shard(), lengthNs, then));
        isCountingDown = lengthNs > 0;
    }

    private void stopCountdown(List<String> leftovers) {
        try {
            if (isCountingDown) {
                countDown(0);
            }
        } catch (CheckEnded e) {
            leftovers.add("the dead-man switch may cancel the symbol's orders within 10 s (" + e.getMessage() + ")");
        }
    }

    /** A market order could trade with them or make the venue cancel them, and so could the countdown. */
    private void requireNoForeignOrders() throws CheckEnded {
        if (orders.hasForeignOrders()) {
            if (isCountingDown) {
                countDown(0);
            }
            throw CheckEnded.failed("the account has other open orders on this symbol, which this test could affect");
        }
    }

    private void requireResting(AttemptId id) throws CheckEnded {
        violatedUnless(
                probe.eventually(() -> orders.query(id) instanceof VenueAnswer.Ok<VenueOrder>(var order)
                        && order.status() == Status.OPEN),
                "a query does not find the order open");
        violatedUnless(
                probe.eventually(() -> Collections.frequency(orders.listed(), orders.name(id)) == 1),
                "the order is not listed exactly once");
    }

    private boolean isListed(AttemptId id) throws CheckEnded {
        return orders.listed().contains(orders.name(id));
    }

    private boolean isUnknown(AttemptId id) throws CheckEnded {
        final VenueAnswer<VenueOrder> answer = orders.query(id);
        if (answer instanceof VenueAnswer.Unknown<VenueOrder>(var why)) {
            throw CheckEnded.failed("querying an order: " + why);
        }
        if (answer instanceof VenueAnswer.Refused<VenueOrder> refused) {
            violatedUnless(
                    refused.code() == probe.session.unknownOrderCode(),
                    "a query was " + Probe.describe(answer) + ", which is not the code of an unknown order");
            return true;
        }
        return false;
    }

    private Optional<StreamedEvents.End> awaitEnd(AttemptId id, long durationNs) throws CheckEnded {
        probe.await(durationNs, () -> probe.events.end(orders.name(id)).isPresent());
        return probe.events.end(orders.name(id));
    }
}
