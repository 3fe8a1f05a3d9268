package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.statemachine.engine.calculation.DoubleBits;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import org.jspecify.annotations.Nullable;

/** A tick strategy's requests to the workers. Their state begins with the first request, so that other strategies keep their snapshots. */
final class CalculationRequests implements Calculations.Listener {
    private static final long MIN_TIMEOUT_NS = 1_000_000;
    private static final long MAX_TIMEOUT_NS = 3_600_000_000_000L;
    private static final long REQUESTS_PER_GENERATION = 1_000_000_000_000L;
    private static final String ACTION = "request a calculation";

    private final StrategyContext context;
    private final long[] inputBits = new long[CalculationSlot.MAX_INPUTS];

    CalculationRequests(StrategyContext context) {
        this.context = context;
    }

    boolean request(int index, long timeoutNs, long[] inputs) {
        final String name = context.calculations().get(index).name();
        context.slot(ACTION);
        if (!context.has(Behaviour.TICK_CALCULATIONS)) {
            throw new IllegalStateException("a tick strategy's requests need behaviour level "
                    + Behaviour.TICK_CALCULATIONS.level() + ": run lockstep command upgrade");
        } else if (timeoutNs < MIN_TIMEOUT_NS || timeoutNs > MAX_TIMEOUT_NS) {
            throw new IllegalArgumentException(
                    "the timeout of " + name + " must be from 1 ms to 1 hour, but is " + timeoutNs + " ns");
        } else if (inputs.length > inputBits.length) {
            throw new IllegalArgumentException(
                    name + " can take " + inputBits.length + " inputs, but was given " + inputs.length);
        }
        final Calculations calculations = open();
        if (calculations.slot(index).isPending()) {
            return false;
        }
        for (int i = 0; i < inputs.length; i++) {
            inputBits[i] = DoubleBits.of(inputs[i]);
        }
        calculations.request(calculations.slot(index), timeoutNs, inputBits, inputs.length);
        return true;
    }

    Calculations open() {
        Calculations calculations = context.host().calculations();
        if (calculations == null) {
            validate(context.calculations());
            calculations = context.host().openCalculations(new StateBlocks(), this);
            for (int i = 0; i < context.calculations().end(); i++) {
                calculations.declare(
                        context.calculations().get(i).name(), context.shard().shardId());
            }
            // A late response to an earlier version must not match a request of this one.
            calculations.continueAfter(context.generation() * REQUESTS_PER_GENERATION);
        }
        return calculations;
    }

    private static void validate(Slots<Calculation> declared) {
        if (declared.end() > Calculations.MAX_CALCULATIONS) {
            throw new IllegalArgumentException(
                    "a strategy can have at most " + Calculations.MAX_CALCULATIONS + " calculations");
        }
        for (int i = 0; i < declared.end(); i++) {
            final String name = declared.get(i).name();
            Calculations.requireName(name);
            for (int earlier = 0; earlier < i; earlier++) {
                if (declared.get(earlier).name().equals(name)) {
                    throw new IllegalArgumentException(
                            "the calculation " + name + " is declared twice: give each its own name");
                }
            }
        }
    }

    /** Null before the strategy's first request. */
    @Nullable
    CalculationSlot find(int index) {
        final Calculations calculations = context.host().calculations();
        return calculations == null ? null : calculations.slot(index);
    }

    /** Times out the requests that are due, and returns the next deadline. */
    long expire(long dueNs) {
        final Calculations calculations = context.host().calculations();
        if (calculations == null) {
            return Long.MAX_VALUE;
        }
        calculations.expire(dueNs);
        return calculations.nextDeadlineNs();
    }

    @Override
    public boolean accepts(CalculationSlot slot, long bits) {
        return context.calculations().get(slot.index()).permits(DoubleBits.round(bits));
    }

    @Override
    public void onEnded(CalculationSlot slot) {
        final Calculation calculation = context.calculations().get(slot.index());
        if (slot.resultCount() > 0) {
            calculation.restore(DoubleBits.round(slot.resultBits(0)), slot.requestedNs());
        }
        context.slot(ACTION).strategy().onCalculation(calculation);
    }
}
