package io.lockstep.edge.people;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** A right. Each route that needs authentication requires one. */
@JsonTypeName("Right")
public enum Scope {
    /** See everything but people and their doings. */
    READ,
    /** Submit, change and cancel orders. */
    TRADE,
    /** Halt trading. */
    HALT,
    /** Set limits, resume trading, and consent to what others want to loosen. */
    RISK,
    /** Start, stop and set strategies. */
    STRATEGIES,
    /** Raise capacities and the behaviour level, request checkpoints, and kill processes of a demo. */
    CLUSTER,
    /** Invite people and take their rights away. */
    PEOPLE,
    /** See what people did, and what was refused to them. */
    AUDIT;

    /** Its name in the API. */
    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
