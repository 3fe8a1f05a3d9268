package io.lockstep.edge.bots;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@JsonTypeName("Bot")
@Doc("A supervised bot: its desired state from the log, and its actual state from its runner")
public record BotInfo(
        String name,
        @Doc("Whether it should run") boolean isStarted,
        @Doc("The version that should run") int version,
        @Doc("Absent until it is first started") @Nullable String runner,
        State state,

        @Doc("The version that the runner runs or restarts") @Nullable
        Integer runningVersion,

        @Doc("Failures since it was started or changed its version")
        int restarts,

        @Doc("The latest failure") @Nullable String failure,

        @Doc("The state of its strategy in the engine; absent if it has never run") @Nullable
        StrategyState strategyState,

        @Doc("The last 16, newest first") List<Version> versions) {
    @Doc(
            "RUNNING needs a process and its heartbeat in the log. BACKOFF waits for a restart. NO_RUNNER: the runner does not report")
    public enum State {
        STOPPED,
        STARTING,
        RUNNING,
        BACKOFF,
        STOPPING,
        NO_RUNNER
    }

    public record Version(
            int number,
            @Doc("SHA-256 of the package") String digest,
            Instant pushed,
            @Doc("The principal that pushed it") String pushedBy) {}
}
