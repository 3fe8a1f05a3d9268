package io.lockstep.edge.api;

import io.lockstep.archivetools.JsonValue;
import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.Why;
import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Scope;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Why an order was sent, refused or filled: read from a member's files, one question after the other. */
public final class WhyRoutes {
    private final Past past;

    /** @param members where their files are; null where none are on this machine */
    public WhyRoutes(@Nullable Path members) {
        past = new Past(members);
    }

    public List<Route> routes() {
        return List.of(Route.get(
                "/v1/orders/{order}/why",
                Scope.READ,
                "Explain why an order was sent, rejected or filled",
                this::order));
    }

    private synchronized Answer order(Call call) {
        try {
            final Story story = Why.open(past.members(), null, List.of()).order(call.number("order"));
            if (story == null) {
                throw new Problem(Trouble.NOT_FOUND, "the log has no order " + call.place("order"))
                        .withRemedy("GET /v1/orders lists recent orders.");
            }
            return Answer.json(200, json -> {
                json.writeFieldName("data");
                JsonValue.write(story, json);
            });
        } catch (IOException | MissingStrategyError e) {
            throw new Problem(Trouble.NOT_READY, "the log cannot be read: " + e.getMessage())
                    .withRemedy("Check data-dir and strategies in edge.conf.");
        }
    }
}
