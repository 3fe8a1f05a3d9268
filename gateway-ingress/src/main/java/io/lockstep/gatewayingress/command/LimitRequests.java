package io.lockstep.gatewayingress.command;

import io.lockstep.commands.DecideChange;
import io.lockstep.statemachine.engine.RejectReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The loosened limits of one {@code apply}. They wait for approval, but must not delay the tighter limits of other shards. */
final class LimitRequests {
    private final Commands commands;
    private final List<String> messages = new ArrayList<>();

    LimitRequests(Commands commands) {
        this.commands = commands;
    }

    /** @throws IOException the rejection itself, unless the change only needs approval */
    void add(RejectedCommandException rejection) throws IOException {
        if (rejection.reason() == RejectReason.SECOND_PERSON) {
            messages.add(commands.awaitsApproval(
                    rejection.subject(), deduplicate(commands.desk().pendingChange())));
        } else if (rejection.reason() == RejectReason.CAPACITY) {
            messages.add(String.valueOf(rejection.getMessage()));
        } else {
            throw rejection;
        }
    }

    /**
     * Drops a request that repeats an earlier one, because a full list of pending changes would also block {@code unkill}.
     *
     * @return the ID of the request that remains
     */
    private long deduplicate(long changeId) throws IOException {
        final List<RiskStatus.Change> pending = commands.query(ClusterQueries::pendingChanges);
        final long firstId = pending.stream()
                .filter(change -> change.id() == changeId)
                .flatMap(change -> pending.stream().filter(change::requestsSameLimits))
                .mapToLong(RiskStatus.Change::id)
                .min()
                .orElse(changeId);
        if (firstId != changeId) {
            commands.execute(new DecideChange(changeId, DecideChange.Decision.DROP));
        }
        return firstId;
    }

    void requireNone() throws IOException {
        if (!messages.isEmpty()) {
            throw new IOException(
                    String.join("\n", messages)
                            + "\nThe other shard limits were applied. To define and update the strategies, apply again after the approval.");
        }
    }
}
