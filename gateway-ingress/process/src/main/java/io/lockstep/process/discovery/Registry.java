package io.lockstep.process.discovery;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ConnectStringParser;
import org.slf4j.LoggerFactory;

/** One ZooKeeper session. Each process is the ephemeral node {@code /lockstep/services/CELL/ID}. Every method can block. */
public final class Registry implements AutoCloseable {
    static final String BASE_PATH = "/lockstep/services";

    private static final int RETRY_MILLIS = 250;
    private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

    /** They log a stack trace for each failed attempt to connect. An outage is reported once by the callers instead. */
    private static final List<String> CONNECTION_LOGGERS = List.of(
            "org.apache.zookeeper.ClientCnxn",
            "org.apache.zookeeper.ClientCnxnSocketNIO",
            "org.apache.zookeeper.client.StaticHostProvider",
            "org.apache.curator.ConnectionState",
            "org.apache.curator.framework.state.ConnectionStateManager");

    private final String servers;
    private final CuratorFramework client;

    /** Never started: {@link Registration} registers again by itself, also in the cases that Curator's listener misses. */
    private final ServiceDiscovery<RegisteredProcess> discovery;

    private Registry(String servers, int timeoutMillis) {
        this.servers = servers;
        client = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .sessionTimeoutMs(timeoutMillis)
                .connectionTimeoutMs(timeoutMillis)
                .retryPolicy(new RetryUntilElapsed(timeoutMillis, RETRY_MILLIS))
                .ensembleTracker(false)
                .build();
        discovery = ServiceDiscoveryBuilder.builder(RegisteredProcess.class)
                .client(client)
                .basePath(BASE_PATH)
                .serializer(new EntrySerializer())
                .build();
    }

    /** @param timeout for connecting, for each request, and of the session */
    public static Registry connect(String servers, Duration timeout) throws IOException {
        checkServers(servers);
        silenceConnectionLoggers();
        final int timeoutMillis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
        final Registry registry = new Registry(servers, timeoutMillis);
        boolean isConnected = false;
        try {
            isConnected = registry.request(() -> {
                registry.client.start();
                return registry.client.blockUntilConnected(timeoutMillis, TimeUnit.MILLISECONDS);
            });
        } finally {
            if (!isConnected) {
                registry.close();
            }
        }
        if (!isConnected) {
            throw new IOException("ZooKeeper at " + servers + " did not respond within " + timeoutMillis + " ms");
        }
        return registry;
    }

    /** @throws IllegalArgumentException unless it is a ZooKeeper connection string */
    public static void checkServers(String servers) {
        try {
            if (new ConnectStringParser(servers).getServerAddresses().isEmpty()) {
                throw new IllegalArgumentException("it lists no server");
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "zookeeper must have the form host:port,host:port, but is " + servers + ": " + e.getMessage(), e);
        }
    }

    private static void silenceConnectionLoggers() {
        if (!LoggerFactory.getLogger(Registry.class).isDebugEnabled()) {
            for (final String name : CONNECTION_LOGGERS) {
                if (LoggerFactory.getLogger(name) instanceof Logger logger) {
                    logger.setLevel(Level.OFF);
                }
            }
        }
    }

    /** Replaces an entry with the same id. The entry ends with this session. */
    void register(String cell, RegisteredProcess process) throws IOException {
        request(() -> {
            discovery.registerService(EntrySerializer.instanceOf(cell, process));
            return true;
        });
    }

    boolean contains(String cell, RegisteredProcess process) throws IOException {
        return request(() -> discovery.queryForInstance(cell, process.id()) != null);
    }

    /** The cells that have a registered process, with their processes by name. */
    public SortedMap<String, List<RegisteredProcess>> cells() throws IOException {
        final SortedMap<String, List<RegisteredProcess>> cells = new TreeMap<>();
        for (final String cell : request(this::cellNames)) {
            cells.put(
                    cell,
                    request(() -> discovery.queryForInstances(cell)).stream()
                            .map(ServiceInstance::getPayload)
                            .filter(Objects::nonNull)
                            .sorted(Comparator.comparing(RegisteredProcess::name)
                                    .thenComparing(RegisteredProcess::id))
                            .toList());
        }
        cells.values().removeIf(List::isEmpty);
        return cells;
    }

    private Collection<String> cellNames() throws Exception {
        try {
            return discovery.queryForNames();
        } catch (KeeperException.NoNodeException _) {
            return List.of();
        }
    }

    private <T> T request(Callable<T> request) throws IOException {
        try {
            return request.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for ZooKeeper at " + servers, e);
        } catch (Exception e) {
            throw new IOException("a request to ZooKeeper at " + servers + " failed: " + e.getMessage(), e);
        }
    }

    /** Ends the session. The wait is limited, because the client would wait for a server that hangs. */
    @Override
    public void close() {
        CompletableFuture.runAsync(client::close, Thread.ofPlatform().daemon()::start)
                .completeOnTimeout(null, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }
}
