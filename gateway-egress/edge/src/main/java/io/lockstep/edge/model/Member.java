package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import org.jspecify.annotations.Nullable;

@Doc("The status of a cluster member. A member that does not respond has only id and role")
public record Member(
        int id,
        Role role,

        @Doc("Log position that its engine has applied") @Nullable
        Long position,

        @Nullable Long commitPosition,
        @Nullable Long leadershipTerm,
        @Doc("Aeron's ElectionState code") @Nullable Long electionState,
        @Nullable Long hashReportsAgreed,
        @Nullable Long hashReportsContradicted,
        @Nullable Long snapshots) {
    @Doc("The Raft role; JOINING while it starts; SILENT if it does not respond")
    public enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        JOINING,
        SILENT
    }
}
