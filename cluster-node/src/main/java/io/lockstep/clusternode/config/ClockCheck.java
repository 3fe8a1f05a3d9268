package io.lockstep.clusternode.config;

import com.typesafe.config.Config;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.ExchangeNetwork;
import io.lockstep.process.net.Proxy;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a wrong clock out of the log. A long time since the last entry is either an outage or such a clock, and the Date header of
 * the exchange tells which.
 */
public final class ClockCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ClockCheck.class);
    private static final Duration MIN_GAP = Duration.ofMinutes(5);
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    /** The network may come up after the member. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final int TIMEOUT_MILLIS = 3_000;

    private ClockCheck() {}

    /** @throws IOException if the clock is ahead of every exchange that responds */
    public static void verify(Path deployment, List<String> settings, long lastEntryNs) throws IOException {
        if (lastEntryNs == 0 || ProcessClock.epochNs() - lastEntryNs < MIN_GAP.toNanos()) {
            return;
        }
        final Duration ahead = measure(deployment, settings).orElse(Duration.ZERO);
        if (ahead.compareTo(TOLERANCE) > 0) {
            throw new IOException(
                    "this machine's clock is " + ahead.toMinutes()
                            + " minutes ahead of the exchange's. Correct it, for example"
                            + " with timedatectl set-ntp true, and start the member again. check-clock = false skips this check");
        }
    }

    /** A gateway's settings that this member cannot use must not stop it. */
    private static Optional<Duration> measure(Path deployment, List<String> settings) {
        try {
            final Config node = ConfigFiles.load("node", deployment, settings);
            final List<URI> exchanges =
                    node.getBoolean("check-clock") ? ExchangeNetwork.orderSystems(deployment) : List.of();
            return exchanges.isEmpty() ? Optional.empty() : Optional.of(leastAhead(route(deployment, node), exchanges));
        } catch (IOException | RuntimeException e) {
            LOG.warn("starting without a check of the clock: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private static Route route(Path deployment, Config node) throws IOException {
        final String certificates = ExchangeNetwork.routeSetting(deployment, "certificates");
        final String proxy =
                Secrets.readOnce(Secrets.of(node).value(ExchangeNetwork.routeSetting(deployment, "proxy")));
        return new Route(
                certificates.isEmpty() ? Trust.ofThisMachine() : Trust.only(Path.of(certificates)), Proxy.parse(proxy));
    }

    private static Duration leastAhead(Route route, List<URI> exchanges) throws IOException {
        final long deadlineNs = System.nanoTime() + MAX_WAIT.toNanos();
        do {
            final Optional<Duration> least = exchanges.stream()
                    .flatMap(each -> ahead(route, each).stream())
                    .min(Duration::compareTo);
            if (least.isPresent()) {
                return least.get();
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        } while (System.nanoTime() - deadlineNs < 0);
        throw new IOException("no time from " + exchanges);
    }

    /** Any status will do. A cached response keeps its date, and states its age. */
    private static Optional<Duration> ahead(Route route, URI exchange) {
        try {
            final long sentMs = ProcessClock.epochMs();
            final HttpURLConnection connection = route.open(exchange);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            connection.setUseCaches(false);
            final long dateMs = connection.getDate();
            final long ageSeconds = connection.getHeaderFieldLong("Age", 0);
            connection.disconnect();
            return dateMs == 0
                    ? Optional.empty()
                    : Optional.of(Duration.ofMillis(sentMs - dateMs).minusSeconds(ageSeconds));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
