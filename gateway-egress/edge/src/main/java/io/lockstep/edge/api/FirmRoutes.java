package io.lockstep.edge.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.model.CellBudget;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.model.Summary;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The overview of all cells that the edge serves. */
public final class FirmRoutes {
    @Doc("One cell, as far as the edge has read its log")
    record CellOverview(String name, @JsonUnwrapped LogPoint point, Summary summary, CellBudget budget) {}

    record CellList(
            List<CellOverview> data,

            @Doc("Whether this edge has the routes of a demo")
            boolean isDemo) {}

    private record Source(Replica replica, Sections sections) {}

    private final Map<String, Source> cells = new LinkedHashMap<>();
    private final boolean isDemo;

    public FirmRoutes(boolean isDemo) {
        this.isDemo = isDemo;
    }

    public void add(String name, Replica replica, Sections sections) {
        cells.put(name, new Source(replica, sections));
    }

    public List<Route> routes() {
        return List.of(Route.get(
                        "/v1/cells", "List the cells. With several, other routes take the query parameter cell")
                .requires(Scope.READ)
                .returns(
                        CellList.class,
                        _ -> new CellList(
                                cells.entrySet().stream()
                                        .map(cell -> overview(cell.getKey(), cell.getValue()))
                                        .toList(),
                                isDemo)));
    }

    private static CellOverview overview(String name, Source cell) {
        return cell.replica.ask(host -> new CellOverview(
                name, LogPoint.of(host), cell.sections.summary(host.state()), CellBudget.of(host.state())));
    }
}
