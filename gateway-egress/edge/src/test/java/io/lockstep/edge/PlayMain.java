package io.lockstep.edge;

import io.lockstep.edge.api.DemoRoutes;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.telegram.TelegramSettings;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** For work on the dashboard: the edge with a cell that is only played. */
public final class PlayMain {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private PlayMain() {}

    static Edge edge(PlayCell cell, int port) throws IOException {
        return edge(cell, port, Path.of("none"));
    }

    static Edge edge(PlayCell cell, int port, Path history) throws IOException {
        return edge(cell, config(port, history, null, IdentitySettings.DEFAULT));
    }

    static EdgeConfig config(int port, Path history, @Nullable Path people, IdentitySettings identity) {
        return config(port, history, people, identity, null);
    }

    static EdgeConfig config(
            int port,
            Path history,
            @Nullable Path people,
            IdentitySettings identity,
            @Nullable TelegramSettings telegram) {
        return new EdgeConfig(
                new ClusterAddress(List.of("127.0.0.1:1"), "127.0.0.1"),
                "127.0.0.1",
                port,
                null,
                null,
                "PAPER",
                false,
                PrincipalsSource.inFile(Path.of("none")),
                people,
                PlayCell.SOURCE,
                "",
                null,
                history,
                identity,
                telegram,
                List.of(),
                null);
    }

    static Edge edge(PlayCell cell, EdgeConfig config) throws IOException {
        final Set<Role> roles = Set.of(Role.TRADER, Role.RISK, Role.OPERATOR);
        final List<Person> users = List.of(
                new Person("operator", roles, "operator", null),
                new Person("operator-2", roles, "operator-2", null),
                new Person("former", roles, "operator-3", null),
                new Person("admin", Set.of(Role.ADMIN, Role.AUDITOR), null, null),
                new Person("developer", Set.of(Role.DEVELOPER, Role.RUNNER), "operator-2", null),
                new Person("guest", Set.of(Role.VIEWER), null, null));
        final Edge[] edge = new Edge[1];
        edge[0] = new Edge(
                config,
                cell,
                cell.history(),
                config.people() == null ? new People(users) : People.in(config.people(), users),
                cell,
                new DemoRoutes.Demo() {
                    @Override
                    public String market() {
                        return "synthetic market";
                    }

                    @Override
                    public void killLeader() {}

                    @Override
                    public void killGateway() {}

                    @Override
                    public String linkForSecondPerson() {
                        return edge[0].linkFor("operator-2");
                    }
                });
        return edge[0];
    }

    public static void main(String[] args) throws IOException {
        final long hourAgo = ProcessClock.epochNs() - TimeUnit.MINUTES.toNanos(Long.getLong("minutes", 10));
        final PlayCell cell = new PlayCell(hourAgo, 1);
        long nowNs = hourAgo;
        while (nowNs < ProcessClock.epochNs()) {
            nowNs += STEP_NS;
            cell.tick(nowNs);
        }
        try (Edge edge = edge(cell, args.length == 0 ? 20130 : Integer.parseInt(args[0]))) {
            System.out.println("dashboard: " + edge.linkFor("operator"));
            while (true) {
                cell.tick(ProcessClock.epochNs());
                LockSupport.parkNanos(STEP_NS);
            }
        }
    }
}
