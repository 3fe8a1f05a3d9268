package io.lockstep.edge.bots;

import io.lockstep.commands.json.Doc;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

@Doc("What a runner sends every second")
public record RunnerReport(
        String runner, @Doc("Random for each process") String instance, List<Bot> bots) {
    /** Rejects missing fields, which Jackson leaves null. */
    public RunnerReport {
        Objects.requireNonNull(runner);
        Objects.requireNonNull(instance);
        bots = List.copyOf(bots);
    }

    public record Bot(
            String name,
            BotInfo.State state,
            @Nullable Integer version,
            int restarts,
            @Nullable String failure,
            @Doc("Lines that the edge may not have yet") List<BotLogLine> log) {
        public Bot {
            Objects.requireNonNull(name);
            Objects.requireNonNull(state);
            failure = failure == null ? null : new BotLogLine(0, failure).text();
            log = List.copyOf(log);
        }
    }
}
