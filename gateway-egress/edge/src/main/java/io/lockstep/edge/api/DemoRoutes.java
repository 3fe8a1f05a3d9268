package io.lockstep.edge.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.people.Scope;
import java.util.List;

/** Routes that only a demo has: killing its processes, and signing in as a second user. */
public final class DemoRoutes {
    /** A cell whose processes may be killed. The edge's threads call these methods, which must not block. */
    public interface Demo {
        /** The member restarts a moment later. */
        void killLeader();

        /** The standby gateway takes over. */
        void killGateway();

        /** A one-time sign-in link for another user. */
        String linkForSecondPerson();

        /** A label for the source of its prices. */
        String market();
    }

    record DemoInfo(
            boolean isDemo,
            @Doc("Where the prices come from") String market) {}

    record KillProcess(Target process) {
        enum Target {
            @JsonProperty("leader")
            LEADER,
            @JsonProperty("gateway")
            GATEWAY
        }
    }

    record KillResult(CommandResult.Outcome outcome) {}

    record SignInLink(String link) {}

    private final Demo demo;

    public DemoRoutes(Demo demo) {
        this.demo = demo;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/demo", "Check whether this cell is a demo")
                        .requires(Scope.READ)
                        .returns(DemoInfo.class, call -> new DemoInfo(true, demo.market())),
                Route.post("/v1/demo/kills", "Kill a process of the demo")
                        .requires(Scope.CLUSTER)
                        .body(KillProcess.class)
                        .replies(KillResult.class, this::kill, 202),
                Route.post("/v1/demo/second-person", "Create a sign-in link for a second user")
                        .requires(Scope.RISK)
                        .replies(
                                SignInLink.class,
                                call -> Reply.of(201, new SignInLink(demo.linkForSecondPerson())),
                                201));
    }

    private Reply<KillResult> kill(Call call) {
        switch (call.body(KillProcess.class).process()) {
            case LEADER -> demo.killLeader();
            case GATEWAY -> demo.killGateway();
        }
        return Reply.of(202, new KillResult(CommandResult.Outcome.DONE));
    }
}
