package io.lockstep.edge.people;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** A right. Each route that needs authentication requires one. */
@JsonTypeName("Right")
public enum Scope {
    /** Read all trading data. */
    READ,
    /** Place, amend and cancel orders. */
    TRADE,
    /** Halt trading. */
    HALT,
    /** Set limits, resume trading, approve changes, correct the ledger and define shards. */
    RISK,
    /** Define, start, stop and configure strategies; start, stop and roll back bots. */
    STRATEGIES,
    /** Raise capacities and the behaviour level, request checkpoints, and kill processes of a demo. */
    CLUSTER,
    /** Manage users. */
    PEOPLE,
    /** Read the audit log. */
    AUDIT,
    /** Push and remove bots' code. */
    PUSH,
    /** Act as a runner: receive assignments and download bots' code. */
    RUN;

    /** Its name in the API. */
    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
