package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.wire.EngineHost;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("The point in the log that a response reflects")
public record LogPoint(
        @Doc("Log position, not a trading position") String position,
        @Doc("Time of the last applied log entry") Instant time,

        @Doc("Age of that entry; absent in a response to asOf") @Nullable
        Long lagMillis) {
    public static LogPoint of(EngineHost host) {
        final long nowNs = host.state().clock().nowNs();
        final long lagMillis = Math.max(0, (ProcessClock.epochNs() - nowNs) / 1_000_000);
        return new LogPoint(Long.toString(host.position()), Json.time(nowNs), lagMillis);
    }
}
