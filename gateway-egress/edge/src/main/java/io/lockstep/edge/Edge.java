package io.lockstep.edge;

import io.lockstep.edge.api.AccessControl;
import io.lockstep.edge.api.Api;
import io.lockstep.edge.api.ChartRoutes;
import io.lockstep.edge.api.CommandRoutes;
import io.lockstep.edge.api.DemoRoutes;
import io.lockstep.edge.api.HistoryRoutes;
import io.lockstep.edge.api.InboxRoutes;
import io.lockstep.edge.api.MarketHistoryRoutes;
import io.lockstep.edge.api.PeopleRoutes;
import io.lockstep.edge.api.Route;
import io.lockstep.edge.api.StateRoutes;
import io.lockstep.edge.api.StatementRoutes;
import io.lockstep.edge.api.WhyRoutes;
import io.lockstep.edge.bots.BotPackage;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The edge of a cell: its API, its live stream and its dashboard, at one address. */
public final class Edge implements AutoCloseable {
    private static final String WELCOME = "#welcome=";

    private final EdgeConfig config;
    private final SignIn signIn;
    private final Api api;
    private final Members members;
    private final Desk desk;
    private final WebServer server;

    /**
     * Starts listening.
     *
     * @param history is fed by the observer behind the replica
     * @param desk submits commands; it is closed with the edge
     * @param demo null unless the cell is a demo
     * @throws IOException if the address is taken, or the certificate cannot be used
     */
    public Edge(
            EdgeConfig config,
            Replica replica,
            CellHistory history,
            People people,
            Desk desk,
            DemoRoutes.@Nullable Demo demo)
            throws IOException {
        this.config = config;
        this.desk = desk;
        members = new Members(config.cluster());
        final SslContext tls = tls(config);
        final Sections sections = new Sections(history, members, config.mode());
        final Audit audit = new Audit(
                config.people() == null
                        ? null
                        : config.people().resolveSibling(config.people().getFileName() + "-audit.jsonl"));
        final Identity identity = new Identity(config, people, audit, desk.principals(), this::publicUrl);
        signIn = identity.signIn();
        final List<Route> routes = new ArrayList<>(identity.routes());
        routes.addAll(new StateRoutes(replica, sections, config.dataDir()).routes());
        routes.addAll(new ChartRoutes(replica, history).routes());
        routes.addAll(new HistoryRoutes(replica, history).routes());
        routes.addAll(new CommandRoutes(replica, history, desk).routes());
        if (demo != null) {
            routes.addAll(new DemoRoutes(demo).routes());
        }
        routes.addAll(new MarketHistoryRoutes(config.history()).routes());
        routes.addAll(new InboxRoutes(history.inbox(), InboxUsers.beside(config.people())).routes());
        routes.addAll(new WhyRoutes(config.dataDir()).routes());
        routes.addAll(new StatementRoutes(config.dataDir()).routes());
        routes.addAll(new PeopleRoutes(people, signIn, audit, desk.principals(), this::announce).routes());
        api = new Api(identity.access(), audit, sections, routes);
        final ApiEndpoint endpoint = new ApiEndpoint(api, identity);
        server = new WebServer(config.host(), config.port(), tls, endpoint);
        endpoint.hub = new StreamHub(replica, history, sections, loop());
        history.inbox().watchCluster(loop());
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
        private final Api api;
        private final Identity identity;
        private volatile @Nullable StreamHub hub;

        private ApiEndpoint(Api api, Identity identity) {
            this.api = api;
            this.identity = identity;
        }

        @Override
        public Response answer(Request request) {
            return request.path().startsWith("/v1") ? api.answer(request) : identity.answer(request);
        }

        @Override
        public int bodyLimit(Request head) {
            return api.isAuthorisedUpload(head) ? BotPackage.MAX_BYTES : BODY_LIMIT;
        }

        @Override
        public ChannelHandler stream(Request request, boolean isCompressed) {
            final StreamHub present = hub;
            final AccessControl access = identity.access();
            AccessControl.check(request, access.session(request), Scope.READ);
            if (present == null) {
                throw new IllegalStateException("the stream was requested before the edge had started");
            }
            return present.connection(() -> access.session(request), isCompressed);
        }
    }

    Api api() {
        return api;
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
    private String publicUrl() {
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
        desk.close();
        members.close();
    }
}
