package io.lockstep.edge;

import io.lockstep.commands.validation.Conventions;
import io.lockstep.edge.api.AccessControl;
import io.lockstep.edge.api.Api;
import io.lockstep.edge.api.CellRouter;
import io.lockstep.edge.api.ChartRoutes;
import io.lockstep.edge.api.CommandRoutes;
import io.lockstep.edge.api.DemoRoutes;
import io.lockstep.edge.api.FirmRoutes;
import io.lockstep.edge.api.HistoryRoutes;
import io.lockstep.edge.api.InboxRoutes;
import io.lockstep.edge.api.MarketHistoryRoutes;
import io.lockstep.edge.api.PeopleRoutes;
import io.lockstep.edge.api.ReplayGuard;
import io.lockstep.edge.api.Route;
import io.lockstep.edge.api.StateRoutes;
import io.lockstep.edge.api.StatementRoutes;
import io.lockstep.edge.api.WhyRoutes;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.edge.bots.ListedRunners;
import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.http.Endpoint;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Response;
import io.lockstep.edge.http.WebServer;
import io.lockstep.edge.inbox.InboxUsers;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.SignIn;
import io.lockstep.edge.stream.StreamHub;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Members;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import io.lockstep.gatewayegress.observer.RedundancyWatch;
import io.lockstep.gatewayegress.observer.RestartWatch;
import io.lockstep.process.deployment.FirmDirectory;
import io.lockstep.process.secrets.Secret;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.EventExecutor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The edge of one or several cells: its API, its live stream and its dashboard, at one address. */
public final class Edge implements AutoCloseable {
    /** 503 while the edge has the current state of no cell. Unlike {@code /health}, it waits for the replica. */
    public static final String CURRENT_ROUTE = "/health/current";

    static final String WELCOME = "#welcome=";

    private final EdgeConfig config;
    private final SignIn signIn;
    private final Identity identity;
    private final Audit audit;
    private final RemoteControl remote;
    private final CellRouter router;
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final WebServer server;

    /** The edge of one cell: see {@link EdgeCell}. */
    public Edge(
            EdgeConfig config,
            Replica replica,
            CellHistory history,
            People people,
            Desk desk,
            DemoRoutes.@Nullable Demo demo)
            throws IOException {
        this(
                List.of(new EdgeCell(
                        config, replica, history, desk, new FirmDirectory.Entry("lockstep", List.of(), List.of()))),
                people,
                demo);
    }

    /**
     * Starts listening.
     *
     * @param demo null unless the cell is a demo
     * @throws IOException if the address is taken, or the certificate cannot be used
     */
    public Edge(List<EdgeCell> cells, People people, DemoRoutes.@Nullable Demo demo) throws IOException {
        config = cells.getFirst().config();
        final List<String> principals = cells.getFirst().desk().principals();
        final SslContext tls = tls(config);
        audit = new Audit(besidePeople("-audit.jsonl"));
        identity = new Identity(config, people, audit, principals, this::publicUrl);
        signIn = identity.signIn();
        remote = new RemoteControl(config.telegram(), people, audit, this::publicUrl);
        resources.add(remote);

        final FirmRoutes firm = new FirmRoutes(demo != null);
        final List<Route> shared = new ArrayList<>(identity.routes());
        shared.addAll(demo == null ? List.of() : new DemoRoutes(demo).routes());
        shared.addAll(new MarketHistoryRoutes(config.history()).routes());
        shared.addAll(new PeopleRoutes(people, signIn, audit, principals, this::announce).routes());
        shared.addAll(firm.routes());
        shared.addAll(remote.sharedRoutes());
        final SequencedMap<String, Api> apis = new LinkedHashMap<>();
        final Map<EdgeCell, Sections> sections = new LinkedHashMap<>();
        for (final EdgeCell cell : cells) {
            final Members members =
                    new Members(cell.config().cluster(), cell.config().gateways());
            final RedundancyWatch redundancy = new RedundancyWatch(cell.config().deployment());
            cell.history().inbox().watchRedundancy(redundancy::conditions);
            final RestartWatch restarts = new RestartWatch(cell.config().cluster());
            cell.history().inbox().watchRestarts(restarts);
            resources.addAll(List.of(cell.desk(), members, redundancy, restarts));
            final Sections own =
                    new Sections(cell.history(), members, cell.config().mode(), redundancy::latest);
            sections.put(cell, own);
            firm.add(cell.contents().name(), cell.replica(), own);
            apis.put(cell.contents().name(), api(cell, own, shared, cells.size() > 1));
        }
        router = new CellRouter(
                new FirmDirectory("", cells.stream().map(EdgeCell::contents).toList()),
                apis,
                shared,
                identity.access());

        final ApiEndpoint endpoint = new ApiEndpoint(router, identity, cells);
        server = new WebServer(
                config.host(),
                config.port(),
                tls,
                config.identity().publicUrl(),
                config.identity().forwardedFor(),
                endpoint);
        sections.forEach((cell, own) -> {
            endpoint.hubs.put(cell.contents().name(), new StreamHub(cell.replica(), cell.history(), own, loop()));
            cell.history().inbox().watchCluster(loop());
        });
        remote.start();
    }

    private Api api(EdgeCell cell, Sections sections, List<Route> shared, boolean isOneOfSeveral) throws IOException {
        final String name = cell.contents().name();
        final Replica replica = cell.replica();
        final CellHistory history = cell.history();
        final Path dataDir = cell.config().dataDir();
        final List<Route> routes = new ArrayList<>(shared);
        routes.addAll(new StateRoutes(replica, sections, dataDir).routes());
        routes.addAll(new ChartRoutes(replica, history).routes());
        routes.addAll(new HistoryRoutes(replica, history).routes());
        final ListedRunners runners =
                new ListedRunners(cell.config().runners(), cell.config().principals());
        resources.add(runners);
        final CommandRoutes commands = new CommandRoutes(
                Conventions.JSON.strict(cell.config().isStrict()),
                replica,
                history,
                cell.desk(),
                cell.config()::gatewayAddresses,
                runners);
        final String fileSuffix = isOneOfSeveral ? "-" + name : "";
        routes.addAll(commands.routes());
        routes.addAll(remote.add(
                isOneOfSeveral ? name : "",
                replica,
                sections,
                commands.desk(),
                besidePeople(fileSuffix + "-signals.jsonl")));
        routes.subList(shared.size(), routes.size()).replaceAll(route -> ReplayGuard.around(route, replica));
        routes.addAll(new InboxRoutes(history.inbox(), InboxUsers.beside(besidePeople(fileSuffix))).routes());
        routes.addAll(new WhyRoutes(dataDir).routes());
        routes.addAll(new StatementRoutes(dataDir).routes());
        return new Api(identity.access(), audit, sections, routes, isOneOfSeveral ? "?cell=" + name : "");
    }

    private @Nullable Path besidePeople(String suffix) {
        final Path people = config.people();
        return people == null ? null : people.resolveSibling(people.getFileName() + suffix);
    }

    private static @Nullable SslContext tls(EdgeConfig config) throws IOException {
        final Secret key = config.certificateKey();
        if (config.certificate() == null || key == null) {
            return null;
        }
        final String keyFile = key instanceof Secret.Literal(String name) ? name : null;
        try (InputStream chain = Files.newInputStream(config.certificate());
                InputStream pem = keyFile == null
                        ? new ByteArrayInputStream(key.read().getBytes(StandardCharsets.UTF_8))
                        : Files.newInputStream(Path.of(keyFile))) {
            return SslContextBuilder.forServer(chain, pem).build();
        } catch (IllegalArgumentException | FileSystemException e) {
            throw new IOException(
                    "the certificate " + config.certificate() + " with the key " + (keyFile == null ? key : keyFile)
                            + " cannot be used: both must be readable PEM files, the key without a password",
                    e);
        }
    }

    private static final class ApiEndpoint implements Endpoint {
        private final CellRouter router;
        private final Identity identity;
        private final List<EdgeCell> cells;
        private final Map<String, StreamHub> hubs = new ConcurrentHashMap<>();

        private ApiEndpoint(CellRouter router, Identity identity, List<EdgeCell> cells) {
            this.cells = cells;
            this.router = router;
            this.identity = identity;
        }

        @Override
        public Response answer(Request request) {
            if (request.path().equals("/health")) {
                return health();
            } else if (request.path().equals(CURRENT_ROUTE)) {
                final boolean isBehind =
                        cells.stream().allMatch(cell -> cell.replica().isBehind());
                return new Response(
                        isBehind ? 503 : 200,
                        "text/plain",
                        (isBehind ? "behind\n" : "ok\n").getBytes(StandardCharsets.UTF_8),
                        Map.of());
            }
            return request.path().startsWith("/v1") ? router.answer(request) : identity.answer(request);
        }

        /** An edge stays healthy while its cell is down, because the dashboard is needed most then. */
        private Response health() {
            final boolean hasFailed =
                    cells.stream().anyMatch(cell -> cell.replica().hasFailed());
            final String text =
                    hasFailed ? "not ready\nit has stopped reading the cell's log: see its own log\n" : "ok\n";

            return new Response(hasFailed ? 503 : 200, "text/plain", text.getBytes(StandardCharsets.UTF_8), Map.of());
        }

        @Override
        public int bodyLimit(Request head) {
            return router.first().isAuthorisedUpload(head) ? BotPackage.MAX_BYTES : BODY_LIMIT;
        }

        @Override
        public ChannelHandler stream(Request request, boolean isCompressed) {
            final AccessControl access = identity.access();
            AccessControl.check(request, access.session(request), Scope.READ);
            final StreamHub present = hubs.get(router.cellOf(request));
            if (present == null) {
                throw new IllegalStateException("the stream was requested before the edge had started");
            }
            return present.connection(() -> access.session(request), isCompressed);
        }
    }

    Api api() {
        return router.first();
    }

    /** The event loop of all client connections. */
    EventExecutor loop() {
        return server.group().next();
    }

    /** The dashboard's URL. */
    public String address() {
        return (config.certificate() == null ? "http://" : "https://") + config.host() + ":" + server.port() + "/";
    }

    /** The edge's URL in users' browsers, without a final slash. */
    String publicUrl() {
        final String configured = config.identity().publicUrl();
        return configured.isEmpty() ? address().replaceFirst("/$", "") : configured;
    }

    /** A one-time sign-in link. */
    public String linkFor(String person) {
        return publicUrl() + "/" + WELCOME + signIn.invite(person);
    }

    /** Prints a sign-in link for the edge's operator only, so that an administrator cannot sign in as the user they invite. */
    void announce(String person) {
        System.out.println("one-time sign-in link for " + person + ": " + linkFor(person));
    }

    /** Whether a sign-in link is still valid. */
    public boolean isOpen(String link) {
        return signIn.isOpen(link.substring(link.indexOf('=') + 1));
    }

    @Override
    public void close() {
        server.close();
        CloseHelper.closeAll(resources);
    }
}
