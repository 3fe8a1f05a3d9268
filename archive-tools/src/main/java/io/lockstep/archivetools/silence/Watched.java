package io.lockstep.archivetools.silence;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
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
    private final StrategySlot slot;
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
    private @Nullable String missed;
    private @Nullable String thrown;
    private long value;
    private long threshold;
    private boolean hasActed;
    private boolean hasSaid;

    Watched(StrategySlot slot) {
        this.slot = slot;
    }

    /** There is news; what came of the last is settled. */
    void look(StrategyState newState, RejectReason newClosed, long nowNs, SyntheticOrders orders) {
        settle(nowNs);
        isLooking = true;
        hasOpenOrder = newClosed == RejectReason.NONE && hasOpenOrder(orders);
        state = newState;
        closed = newClosed;
    }

    void said(String name, long newValue, long newThreshold) {
        hasSaid = true;
        final boolean isReached = newThreshold >= 0 ? newValue >= newThreshold : newValue <= newThreshold;
        if (!isReached) {
            missed = name;
            value = newValue;
            threshold = newThreshold;
        }
    }

    void decided(RejectReason reason, String numbers) {
        if (reason == RejectReason.NONE) {
            decisions++;
            hasActed = true;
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

    private void settle(long nowNs) {
        if (isLooking && !hasActed) {
            held(nowNs).count();
        }
        isLooking = false;
        hasActed = false;
        hasSaid = false;
        refusal = null;
        missed = null;
    }

    private Gate held(long nowNs) {
        if (refusal != null) {
            return gate(refusal, "");
        } else if (state != StrategyState.RUNNING && state != StrategyState.EXITING) {
            return notRunning(state);
        } else if (closed != RejectReason.NONE) {
            return gate(closed.name(), "any order would have been rejected: " + closed.meaning());
        } else if (missed != null) {
            final Gate gate = gate(missed, "");
            gate.missed(value, threshold, nowNs);
            return gate;
        } else if (hasOpenOrder) {
            return gate("OPEN_ORDERS", "the strategy left its open orders unchanged");
        }
        return hasSaid
                ? gate("UNSAID", "all recorded thresholds were reached, but the strategy proposed no order")
                : gate(
                        "UNSAID",
                        "the strategy proposed no order and recorded no reason: call context.because(name, value, threshold) to record one");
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
        settle(toNs);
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
