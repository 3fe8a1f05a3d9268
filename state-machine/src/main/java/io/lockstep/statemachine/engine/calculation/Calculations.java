package io.lockstep.statemachine.engine.calculation;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.PortfolioAgenda;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import io.lockstep.statemachine.engine.time.EngineClock;

/** The calculations of one strategy. Each request ends exactly once: with the first response, or at its deadline. */
public final class Calculations {
    /** Called only while the strategy is active. An exception faults the strategy. */
    @FunctionalInterface
    public interface Listener {
        void onEnded(CalculationSlot calculation);

        /** Whether a finite first result is usable. */
        default boolean accepts(CalculationSlot calculation, long bits) {
            return true;
        }
    }

    public static final int MAX_CALCULATIONS = 1_000;

    /** All exponent bits are set in a NaN and in an infinity. */
    private static final long EXPONENT_BITS = 0x7FF0_0000_0000_0000L;

    private final int strategyId;
    private final StateBlocks blocks;
    private final EngineClock clock;
    private final PortfolioAgenda agenda;
    private final Outputs out;
    private final Listener listener;
    private final Slots<CalculationSlot> slots = new Slots<>();

    /** Declared with the first calculation, so that other strategies keep the layout of their state. */
    private long[] lastRequestId = new long[0];

    public Calculations(
            int strategyId,
            StateBlocks blocks,
            EngineClock clock,
            PortfolioAgenda agenda,
            Outputs out,
            Listener listener) {
        this.strategyId = strategyId;
        this.blocks = blocks;
        this.clock = clock;
        this.agenda = agenda;
        this.out = out;
        this.listener = listener;
    }

    /** @throws IllegalArgumentException if it is declared twice, or there are too many */
    public CalculationSlot declare(String name, int shardId) {
        if (slots.end() == MAX_CALCULATIONS) {
            throw new IllegalArgumentException("a strategy can have at most " + MAX_CALCULATIONS + " calculations");
        } else if (slots.end() == 0) {
            lastRequestId = blocks.declare("the last calculation request", 1);
        }
        final CalculationSlot slot = new CalculationSlot(slots.end(), name, shardId, blocks);
        slots.add(slot);
        return slot;
    }

    /** The calculation must not be pending. Only the output has the inputs, so a request that no worker has seen times out. */
    public void request(CalculationSlot slot, long timeoutNs, long[] inputBits, int count) {
        lastRequestId[0]++;
        slot.begin(lastRequestId[0], clock.nowNs(), clock.nowNs() + timeoutNs);
        agenda.expect(slot.deadlineNs());
        out.calculationRequested(strategyId, slot, inputBits, count);
    }

    /** Applies a worker's response. One that is repeated, or that belongs to no pending request, changes no result. */
    public void onAnswer(int index, long requestId, CalculationStatus reported, long[] bits, int count) {
        final CalculationSlot slot = slots.find(index);
        if (slot != null && slot.isPending() && slot.requestId() == requestId) {
            final boolean isUsable =
                    reported == CalculationStatus.OK && areFinite(bits, count) && listener.accepts(slot, bits[0]);
            final CalculationStatus failure =
                    reported == CalculationStatus.FAILED ? reported : CalculationStatus.INVALID;
            end(slot, isUsable ? CalculationStatus.OK : failure);
            slot.setResults(bits, isUsable ? count : 0);
            listener.onEnded(slot);
        } else if (slot != null) {
            final long requestedNs = slot.takeTimedOut(requestId);
            if (requestedNs != 0) {
                out.calculationEnded(strategyId, slot, requestId, CalculationStatus.LATE, clock.nowNs() - requestedNs);
            }
        }
    }

    private static boolean areFinite(long[] bits, int count) {
        boolean areFinite = count >= 1 && count <= CalculationSlot.MAX_RESULTS;
        for (int i = 0; areFinite && i < count; i++) {
            areFinite = (bits[i] & EXPONENT_BITS) != EXPONENT_BITS;
        }
        return areFinite;
    }

    private void end(CalculationSlot slot, CalculationStatus status) {
        final boolean wasHealthy = slot.status() == null || slot.status() == CalculationStatus.OK;
        slot.end(status);
        out.calculationEnded(strategyId, slot, slot.requestId(), status, clock.nowNs() - slot.requestedNs());
        if (wasHealthy && status != CalculationStatus.OK) {
            out.anomaly(AnomalyKind.CALCULATION_FAILED, slot.shardId(), 0, strategyId, status.ordinal() + 1L);
        }
    }

    /** {@link Long#MAX_VALUE} if no request is pending. */
    public long nextDeadlineNs() {
        long nextNs = Long.MAX_VALUE;
        for (int i = 0; i < slots.end(); i++) {
            nextNs = Math.min(nextNs, slots.get(i).deadlineNs());
        }
        return nextNs;
    }

    /** Times out the requests whose deadline is at or before a time. */
    public void expire(long dueNs) {
        for (int i = 0; i < slots.end(); i++) {
            if (slots.get(i).deadlineNs() <= dueNs) {
                end(slots.get(i), CalculationStatus.TIMED_OUT);
                listener.onEnded(slots.get(i));
            }
        }
    }

    /** Forgets the requests from before a stop. */
    public void abandonAll() {
        for (int i = 0; i < slots.end(); i++) {
            slots.get(i).abandon();
        }
    }

    /** Makes the next request's id larger than this one. At least one calculation must be declared. */
    public void continueAfter(long requestId) {
        lastRequestId[0] = requestId;
    }

    public CalculationSlot slot(int index) {
        return slots.get(index);
    }

    public StateBlocks blocks() {
        return blocks;
    }

    /** @throws IllegalArgumentException unless a worker's function can have this name */
    public static void requireName(String name) {
        if (!name.matches("[A-Za-z][A-Za-z0-9_]{0,31}")) {
            throw new IllegalArgumentException(
                    "a calculation's name must be up to 32 letters, digits and underscores, starting with a letter, but is \""
                            + name + '"');
        }
    }
}
