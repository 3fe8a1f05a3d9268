package io.lockstep.simulation;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Violation;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Writes a world's entries, outputs and actions to the story, if there is one. */
record Narrator(World world, @Nullable Story story) implements ClusterObserver {
    long nowMs() {
        return (world.time().nowNs() - world.settings().startNs()) / VirtualTime.MS;
    }

    @Override
    public void onNote(String what) {
        if (story != null) {
            story.say(nowMs(), what);
        }
    }

    @Override
    public void onEntry(LogEntry entry) {
        if (story != null) {
            story.onEntry(nowMs(), entry, world.engine());
        }
    }

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        if (story != null) {
            story.onOutput(nowMs(), buffer, offset, world.engine());
        }
    }

    @Override
    public void onAction(String description) {
        if (story != null) {
            story.onAction(nowMs(), description);
        }
    }

    @Override
    public void onViolation(Checker checker, String what) {
        onNote("VIOLATION " + new Violation(checker, what));
        if (story != null) {
            story.end();
        }
    }
}
