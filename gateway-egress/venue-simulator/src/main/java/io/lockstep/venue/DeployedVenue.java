package io.lockstep.venue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.WorkLoop;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The paper venue of a lasting dry run. It reopens when the deployment has gained a pair, and fsyncs its ledger every second. */
final class DeployedVenue {
    private static final Logger LOG = LoggerFactory.getLogger(DeployedVenue.class);

    private final Supplier<Config> file;
    private final Supplier<VenueConfig> loader;
    private Config loaded = ConfigFactory.empty();
    private volatile VenueConfig config;
    private volatile boolean isOutdated;
    private long syncedBytes;
    private String problem = "";

    DeployedVenue(VenueConfig config, Supplier<Config> file, Supplier<VenueConfig> loader) {
        this.loader = loader;
        this.config = config;
        this.file = file;
    }

    /** @return the exit code */
    int run() {
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("venue-file").factory())) {
            final var _ = timer.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
            int exitCode;
            do {
                isOutdated = false;
                exitCode = WorkLoop.run("venue-simulator", () -> new UntilOutdated(new VenueProcess(config)));
            } while (exitCode == 0 && isOutdated);
            return exitCode;
        }
    }

    private void check() {
        try {
            final Path ledger = config.dataDir().resolve(VenueLedger.FILE_NAME);
            final long bytes = ledger.toFile().length();
            if (bytes != syncedBytes) {
                DurableFiles.forceCreated(ledger);
                syncedBytes = bytes;
            }
            final Config content = file.get();
            final VenueConfig next = content.equals(loaded) ? config : loader.get();
            loaded = content;
            if (next.dataDir().equals(config.dataDir()) && !names(config).containsAll(names(next))) {
                LOG.info(
                        "reopening the paper venue with {} instruments",
                        next.symbols().size());
                config = next;
                isOutdated = true;
            }
            problem = "";
        } catch (IOException | RuntimeException e) {
            if (!problem.equals(e.toString())) {
                LOG.warn("the paper venue continues unchanged: {}", e.getMessage());
            }
            problem = e.toString();
        }
    }

    private static List<String> names(VenueConfig config) {
        return config.symbols().stream()
                .map(key -> VenueRegistry.instrumentName(key.venue(), key.symbol()))
                .toList();
    }

    private final class UntilOutdated implements WorkLoop.Worker {
        private final VenueProcess venue;

        UntilOutdated(VenueProcess venue) {
            this.venue = venue;
        }

        @Override
        public int poll() {
            return venue.poll();
        }

        @Override
        public boolean isFinished() {
            return isOutdated;
        }

        @Override
        public IdleStrategy idle() {
            return venue.idle();
        }

        @Override
        public void close() {
            venue.close();
        }
    }
}
