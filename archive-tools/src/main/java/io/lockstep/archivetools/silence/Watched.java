package io.lockstep.archivetools.silence;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One strategy, from look to look: each time that there is news of its market, the last thing that kept it from acting counts. The
 * gate that held it most often is the period's; but where it wanted something and was refused, that is.
 */
final class Watched {
    private StrategySlot slot;
    private final Map<String, Gate> gates = new LinkedHashMap<>();
    private final List<Silence> silences = new ArrayList<>();
    private @Nullable Gate last;
    private long lastFromNs;
    private long lastToNs;
    private long periods;
    private long silent;
    private long decisions;
    private long decisionsBefore;

    private boolean isLooking;

    /** When it looked; before the next news they may have ended. */
    private boolean hasOpenOrder;

    private StrategyState state = StrategyState.STOPPED;
    private RejectReason closed = RejectReason.NONE;
    private @Nullable String refusal;
    /** The reason of the latest callback that gave one. It stands until the strategy gives another, or acts. */
    private @Nullable Miss missed;

    private long saidNs;
    private @Nullable String thrown;

    private boolean hasActed;
    private boolean hasSaid;

    Watched(StrategySlot slot) {
        this.slot = slot;
    }

    /** A new version of a strategy has a new slot. */
    Watched following(StrategySlot current) {
        slot = current;
        return this;
    }

    /** There is news; what came of the last is settled. */
    void look(StrategyState newState, RejectReason newClosed, SyntheticOrders orders) {
        settle();
        isLooking = true;
        hasOpenOrder = newClosed == RejectReason.NONE && hasOpenOrder(orders);
        state = newState;
        closed = newClosed;
    }

    void said(String name, long value, long threshold, long nowNs) {
        beginReasons(nowNs);
        if (threshold >= 0 ? value < threshold : value > threshold) {
            missed = Miss.of(name, value, threshold, nowNs);
        }
    }

    /** Among the signals of one instant, reports the last failed comparison, for the instrument closest to its threshold. */
    void signalled(String place, Signal signal, long nowNs) {
        beginReasons(nowNs);
        final Relation relation = signal.relation();
        final boolean isComparison = relation != null && relation != Relation.NONE;
        if (relation != null && isComparison && relation.holds(signal.value(), signal.threshold())) {
            return;
        }
        final Miss miss = Miss.of(signal, place, nowNs);
        if (missed == null || (isComparison && (!missed.name().equals(miss.name()) || miss.isNearerThan(missed)))) {
            missed = miss;
        }
    }

    private void beginReasons(long nowNs) {
        if (!hasSaid || nowNs != saidNs) {
            missed = null;
        }
        hasSaid = true;
        saidNs = nowNs;
    }

    void decided(RejectReason reason, String numbers) {
        if (reason == RejectReason.NONE) {
            decisions++;
            hasActed = true;
            missed = null;
        } else {
            refusal = reason.name();
            gate(refusal, "its proposal was rejected: " + reason.meaning() + numbers)
                    .refuse();
        }
    }

    /** It is stopped for it: that holds it from now on. */
    void threw(RuntimeException e) {
        final StackTraceElement[] stack = e.getStackTrace();
        thrown = "the strategy was stopped, because it threw " + e + (stack.length == 0 ? "" : " at " + stack[0]);
    }

    private Gate gate(String name, String why) {
        return gates.computeIfAbsent(name, _ -> new Gate(name, why));
    }

    private void settle() {
        if ((isLooking || refusal != null) && !hasActed) {
            held().count();
        }
        isLooking = false;
        hasActed = false;
        hasSaid = false;
        refusal = null;
    }

    private Gate held() {
        if (refusal != null) {
            return gate(refusal, "");
        } else if (state != StrategyState.RUNNING && state != StrategyState.EXITING) {
            return notRunning(state);
        } else if (closed != RejectReason.NONE) {
            return gate(closed.name(), "any order would have been rejected: " + closed.meaning());
        } else if (missed != null && (hasSaid || !hasOpenOrder || slot.portfolio() != null)) {
            final Gate gate = gate(missed.name(), "");
            gate.missed(missed);
            return gate;
        } else if (hasOpenOrder) {
            return gate("OPEN_ORDERS", "the strategy left its open orders unchanged");
        }
        return hasSaid
                ? gate("UNSAID", "all recorded thresholds were reached, but the strategy proposed no order")
                : gate(
                        "UNSAID",
                        "the strategy proposed no order and recorded no reason: call "
                                + (slot.portfolio() == null
                                        ? "context.because(name, value, threshold)"
                                        : "because, above, below or log")
                                + " to record one");
    }

    private Gate notRunning(StrategyState why) {
        return gate(why.name(), why == StrategyState.FAULTED && thrown != null ? thrown : "the strategy was " + why);
    }

    private boolean hasOpenOrder(SyntheticOrders orders) {
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.strategyId() == slot.strategyId()) {
                return true;
            }
        }
        return false;
    }

    /** A period is over. */
    void close(long fromNs, long toNs) {
        settle();
        periods++;
        if (decisions > decisionsBefore) {
            end();
        } else {
            silent++;
            final Gate gate = gates.values().stream()
                    .max(Comparator.comparing(Gate::isRefusal).thenComparingLong(Gate::times))
                    .orElseGet(() -> slot.state() == StrategyState.RUNNING
                            ? new Gate("NO_MARKET_DATA", "no market data arrived")
                            : notRunning(slot.state()));
            if (last != null && last.name().equals(gate.name())) {
                last.join(gate);
            } else {
                end();
                last = gate;
                lastFromNs = fromNs;
            }
            lastToNs = toNs;
        }
        decisionsBefore = decisions;
        gates.clear();
    }

    private void end() {
        if (last != null) {
            silences.add(new Silence(
                    lastFromNs,
                    lastToNs,
                    last.name(),
                    last.why(slot.context().shard().instrument())));
        }
        last = null;
    }

    Activity finish() {
        end();
        return new Activity(slot.name(), periods, silent, decisions, List.copyOf(silences));
    }
}
