package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.commands.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("The outcome of a command that was not rejected")
public record CommandResult(
        Outcome outcome,
        @Doc("Log position of the command") @Nullable String position,

        @Doc("Explains an outcome other than done") @Nullable
        String why,

        @Doc("ID of the change that is pending approval") @Nullable
        Long change,

        @Doc("ID of the order that was opened") @Nullable Long order,

        @Doc("The value as it was understood, with its unit") @Nullable
        String value,

        @Nullable String warning,

        @Doc("URL that reports the outcome once it is known") @Nullable
        String ask,

        @Doc(
                "After a halt or cancellation: the positions of its shards that are still open, with their stops. Needs the right read")
        @Nullable
        List<ShardPosition> openPositions) {
    @Doc(
            "done: executed. waits: pending four-eyes approval. unknown: no response yet; repeat with the same Idempotency-Key")
    public enum Outcome {
        @JsonProperty("done")
        DONE,
        @JsonProperty("waits")
        WAITS,
        @JsonProperty("unknown")
        UNKNOWN
    }

    /** An outcome without details. */
    public static CommandResult of(Outcome outcome) {
        return new CommandResult(outcome, null, null, null, null, null, null, null, null);
    }

    /** @param newWarning empty for none */
    public CommandResult withPositions(@Nullable List<ShardPosition> positions, String newWarning) {
        return new CommandResult(
                outcome,
                position,
                why,
                change,
                order,
                value,
                newWarning.isEmpty() ? warning : newWarning,
                ask,
                positions);
    }
}
