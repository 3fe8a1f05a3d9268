package io.lockstep.edge.api;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.BotView;
import io.lockstep.edge.bots.ListedRunners;
import io.lockstep.edge.bots.RunnerInfo;
import io.lockstep.edge.bots.RunnerReport;
import io.lockstep.edge.bots.Runners;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.model.Result;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Replica;
import io.lockstep.statemachine.engine.EngineState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Routes through which runners report, receive their assignments, and download packages. */
final class RunnerRoutes {
    static final String REPORT = "POST /v1/runner-reports";

    private final Replica replica;
    private final Desk desk;
    private final Runners runners;
    private final ListedRunners listed;
    private final String instance = UUID.randomUUID().toString();

    RunnerRoutes(Replica replica, Desk desk, Runners runners, ListedRunners listed) {
        this.replica = replica;
        this.desk = desk;
        this.runners = runners;
        this.listed = listed;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/runners", "List the connected runners")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Result<List<RunnerInfo>>>() {}, _ -> connected()),
                Route.post("/v1/runner-reports", "Report a runner's bots, and get its assignments")
                        .requires(Scope.RUN)
                        .body(RunnerReport.class)
                        .returns(Assignments.class, this::report),
                Route.get("/v1/bot-packages/{digest}", "Download a bot's package")
                        .requires(Scope.RUN)
                        .build(new Route.Success(List.of(200), Route.Zip.TYPE, String.class), this::download));
    }

    private Result<List<RunnerInfo>> connected() {
        listed.refresh();
        return new Result<>(replica.ask(host -> BotView.allRunners(host.state(), runners, listed)));
    }

    private Assignments report(Call call) {
        final RunnerReport report = parse(call.request().body(), RunnerReport.class, "a runner's report");
        final String runner = BotRoutes.name("runner", report.runner());
        return replica.ask(host -> {
            requireCurrent(host.state());
            if (!runners.accept(report, call.request().from(), Set.copyOf(BotView.names(host.state())))) {
                throw new Problem(
                                ProblemType.CONFLICT,
                                "another process has reported as the runner " + runner + " in the last 10 s")
                        .withRemedy("Give each runner its own name. After a restart, this passes by itself.");
            }
            return new Assignments(instance, BotView.assignments(host.state(), runner));
        });
    }

    /** A report is nested, unlike other request bodies. */
    static <T> T parse(byte[] body, Class<T> type, String description) {
        final Problem invalid = new Problem(ProblemType.MALFORMED_JSON, "the body is not " + description)
                .withRemedy("Send the schema " + type.getSimpleName() + " of GET /v1.");
        try {
            final T report = Json.MAPPER.readValue(body, type);
            if (report == null) {
                throw invalid;
            }
            return report;
        } catch (IOException _) {
            throw invalid;
        }
    }

    /** An edge that replays its log has old deployments, and must not hand them to runners. */
    private static void requireCurrent(EngineState state) {
        if (LogPoint.isStale(state.clock().nowNs())) {
            throw new Problem(ProblemType.NOT_READY, "the edge is behind the log's end")
                    .withRemedy("Wait until it has replayed the log, and check that the cluster has a leader.");
        }
    }

    private Response download(Call call) {
        final String digest = call.path("digest");
        final boolean isKnown = replica.ask(host -> BotView.bots(host.state(), runners, listed)).stream()
                .flatMap(bot -> bot.versions().stream())
                .anyMatch(version -> version.digest().equals(digest));
        if (!isKnown) {
            throw new Problem(ProblemType.NOT_FOUND, "no bot has a version with the digest \"" + digest + '"')
                    .withRemedy("GET /v1/bots lists the versions.");
        }
        try {
            return new Response(200, Route.Zip.TYPE, desk.loadPackage(digest), Map.of());
        } catch (IOException e) {
            throw new Problem(ProblemType.NOT_READY, String.valueOf(e.getMessage()))
                    .withRemedy("Start the members, or push this version again.");
        }
    }
}
