package io.lockstep.cell.demo;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellObserver;
import io.lockstep.edge.Edge;
import io.lockstep.edge.EdgeConfig;
import io.lockstep.edge.api.DemoRoutes;
import io.lockstep.edge.desk.ClusterDesk;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The demo's dashboard, in the demo's own process: it looks through the same observer as the screen. */
final class DemoEdge implements AutoCloseable {
    private static final int SOURCE = 200;
    private static final String YOU = "operator";
    private static final String SECOND = "operator-2";
    private static final Set<Role> ROLES = Set.of(Role.TRADER, Role.RISK, Role.OPERATOR, Role.DEVELOPER, Role.RUNNER);

    private final String market;
    private final CellHistory history = new CellHistory(SOURCE);
    private final Queue<Kill> kills = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Edge edge;
    private String link = "";

    DemoEdge(String market) {
        this.market = market;
    }

    /** What somebody wants to see killed. */
    enum Kill {
        LEADER,
        GATEWAY
    }

    /** The next one, for the thread that kills; null where nobody wants any. */
    @Nullable
    Kill nextKill() {
        return kills.poll();
    }

    CellHistory history() {
        return history;
    }

    void open(Cell cell, CellObserver observer, String aeronDirectory) throws IOException {
        final EdgeConfig config = EdgeConfig.local(
                cell.address(),
                cell.principals(),
                SOURCE,
                cell.directory(),
                Deployment.isStrict(cell.deployment().file()));
        final People people =
                new People(List.of(new Person(YOU, ROLES, YOU, null), new Person(SECOND, ROLES, SECOND, null)));
        final ClusterDesk desk =
                new ClusterDesk(cell.address(), aeronDirectory, history, observer::ask, config.principals());
        edge = new Edge(config, observer::ask, history, people, desk, new Wishes());
        writeRunnerSettings(cell, edge.address());
    }

    /** For {@code bot runner --config}. The demo's gateways have no real keys, so bots may run beside them. */
    private static void writeRunnerSettings(Cell cell, String edgeUrl) throws IOException {
        final Path directory = cell.directory().toAbsolutePath();
        final Map<String, Object> settings = Map.of(
                "name",
                "demo",
                "edge-url",
                edgeUrl,
                "members",
                cell.address().members(),
                "principals",
                cell.principals().toAbsolutePath().toString(),
                "data-dir",
                directory.resolve("runner").toString(),
                "offline",
                true,
                "beside-gateway",
                true,
                "http-port",
                0);
        Files.writeString(
                directory.resolve("runner.conf"),
                ConfigValueFactory.fromMap(Map.of("runner", settings))
                        .render(ConfigRenderOptions.concise().setFormatted(true).setJson(false)));
    }

    /** Lets one browser in; when it was used there is another. */
    String link() {
        if (edge != null && !edge.isOpen(link)) {
            link = edge.linkFor(YOU);
        }
        return link;
    }

    private final class Wishes implements DemoRoutes.Demo {
        @Override
        public String market() {
            return market;
        }

        @Override
        public void killLeader() {
            kills.add(Kill.LEADER);
        }

        @Override
        public void killGateway() {
            kills.add(Kill.GATEWAY);
        }

        @Override
        public String linkForSecondPerson() {
            return edge == null ? "" : edge.linkFor(SECOND);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(edge);
    }
}
