package io.lockstep.edge.api;

import io.lockstep.edge.http.Answer;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.people.Scope;
import java.util.List;

/** What only a demo offers: to kill its own processes, and to be a second person as well. */
public final class DemoRoutes {
    /** A cell whose processes may be killed for show. Asked by the edge's threads; does it soon, and not at once. */
    public interface Demo {
        /** They are started again a moment later. */
        void killLeader();

        /** Another one takes over. */
        void killGateway();

        /** Lets another browser in as another person, once. */
        String linkForSecondPerson();

        /** Where its prices come from, as a label. */
        String market();
    }

    private final Demo demo;

    public DemoRoutes(Demo demo) {
        this.demo = demo;
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                        "/v1/demo",
                        Scope.READ,
                        "Check whether this cell is a demo",
                        call -> Answer.json(200, json -> {
                            json.writeBooleanField("isDemo", true);
                            json.writeStringField("market", demo.market());
                        })),
                Route.of(
                        "POST",
                        "/v1/demo/kills",
                        Scope.CLUSTER,
                        "Kill a process of the demo",
                        this::kill,
                        Field.text("process", "leader or gateway")),
                Route.of(
                        "POST",
                        "/v1/demo/second-person",
                        Scope.RISK,
                        "Create a sign-in link for a second user",
                        call -> Answer.json(201, json -> json.writeStringField("link", demo.linkForSecondPerson()))));
    }

    private Answer kill(Call call) {
        final Fields fields = call.body();
        final String process = fields.text("process");
        fields.end();
        switch (process) {
            case "leader" -> demo.killLeader();
            case "gateway" -> demo.killGateway();
            default ->
                throw Problem.invalid(
                        "process",
                        "must be leader or gateway, but is \"" + process + '"',
                        "Use one of these two values.");
        }
        return Answer.json(202, json -> json.writeStringField("outcome", "done"));
    }
}
