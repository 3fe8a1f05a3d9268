package io.lockstep.chaostests.upkeep;

import io.lockstep.events.AttemptSent;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Counts the orders that take new risk while the disks of a majority are nearly full. */
final class RiskWatch implements EventListener {
    private final List<AttemptSent> placed = new ArrayList<>();
    private final AtomicInteger taken = new AtomicInteger();
    private @Nullable EventContext context;

    int taken() {
        return taken.get();
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of(EventKind.ATTEMPT_SENT);
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
    }

    /** The check runs with retention, and continues from a snapshot. */
    @Override
    public void onGap(long from, long to) {}

    @Override
    public void onEvent(Event event) {
        if (event instanceof AttemptSent sent && sent.attempt() == 1) {
            placed.add(sent);
        }
    }

    @Override
    public void onEntryEnd(long position, long timeNs) {
        if (!placed.isEmpty()) {
            final EngineState state = Objects.requireNonNull(context).state();
            if (state.disks().ofMajority() != DiskSpace.ENOUGH) {
                placed.stream().filter(order -> !reduces(order, state)).forEach(_ -> taken.incrementAndGet());
            }
            placed.clear();
        }
    }

    private static boolean reduces(AttemptSent order, EngineState state) {
        final long held = state.shards().get(order.shard().id()).position().units();
        return order.side() == Side.BUY ? held < 0 : held > 0;
    }
}
