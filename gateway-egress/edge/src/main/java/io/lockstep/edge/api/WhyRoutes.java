package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.Why;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.Scope;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains an order by replaying a member's files, one request at a time. */
public final class WhyRoutes {
    private final HistoricalState historical;

    /** @param members the directory of a member's files; null if none is on this machine */
    public WhyRoutes(@Nullable Path members) {
        historical = new HistoricalState(members);
    }

    public List<Route> routes() {
        return List.of(Route.get("/v1/orders/{order}/why", "Explain why an order was sent, rejected or filled")
                .requires(Scope.READ)
                .returns(new TypeReference<Result<Story>>() {}, this::order));
    }

    private synchronized Result<Story> order(Call call) {
        try {
            final Story story = Why.open(historical.members(), null, List.of()).order(call.number("order"));
            if (story == null) {
                throw new Problem(ProblemType.NOT_FOUND, "the log has no order " + call.path("order"))
                        .withRemedy("GET /v1/orders lists recent orders.");
            }
            return new Result<>(story);
        } catch (IOException | MissingStrategyError e) {
            throw new Problem(ProblemType.NOT_READY, "the log cannot be read: " + e.getMessage())
                    .withRemedy("Check data-dir and strategies in edge.conf.");
        }
    }
}
