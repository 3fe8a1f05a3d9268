package io.lockstep.edge.api;

import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.Sections;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Routes that read the cell's state, now or at an earlier log position. */
public final class StateRoutes {
    private static final Set<String> WITH_MEMBERS = Set.of("summary", "members");
    private static final QueryParameter AS_OF =
            new QueryParameter("asOf", String.class, "A log position, or a time such as 2026-12-23T16:00:00Z");

    private final Replica replica;
    private final Sections sections;
    private final HistoricalState historical;

    /** @param members the directory of a member's files; null if none is on this machine */
    public StateRoutes(Replica replica, Sections sections, @Nullable Path members) {
        this.replica = replica;
        this.sections = sections;
        historical = new HistoricalState(members);
    }

    public List<Route> routes() {
        return sections.byName().values().stream().map(this::route).toList();
    }

    private <T> Route route(Section<T> section) {
        final Route.Builder route =
                Route.get("/v1/" + section.name(), section.summary()).requires(Scope.READ);
        return (section.isHistorical() ? route.query(AS_OF) : route)
                .returnsEnvelope(section.type(), call -> read(section, call));
    }

    private <T> Envelope<T> read(Section<T> section, Call call) {
        final String asOf = call.parameter(AS_OF.name());
        if (asOf != null) {
            return historical.read(section, asOf);
        }
        if (WITH_MEMBERS.contains(section.name())) {
            sections.members().refresh();
        }
        return replica.ask(host -> Envelope.of(host, section.reader().apply(host.state())));
    }
}
