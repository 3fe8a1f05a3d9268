package io.lockstep.venue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.WorkLoop;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The paper venue of a deployment. It follows the exchanges and pairs that the deployment gains. */
final class DeployedVenue implements WorkLoop.Worker {
    private static final Logger LOG = LoggerFactory.getLogger(DeployedVenue.class);

    private final Path dataDir;
    private final boolean isLasting;
    private final Supplier<Config> file;
    private final Supplier<VenueConfig> loader;
    private final VenueProcess venue;
    private final Map<Path, Long> syncedBytes = new HashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("venue-file").factory());
    private Config loaded = ConfigFactory.empty();
    private String problem = "";

    /** @param isLasting whether it serves a dry run, whose ledgers are fsynced every second */
    DeployedVenue(VenueConfig config, boolean isLasting, Supplier<Config> file, Supplier<VenueConfig> loader)
            throws IOException {
        this.isLasting = isLasting;
        this.file = file;
        this.loader = loader;
        dataDir = config.dataDir();
        venue = new VenueProcess(config);
        final var _ = timer.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
    }

    private void check() {
        try {
            if (isLasting) {
                syncLedgers();
            }
            final Config content = file.get();
            if (!content.equals(loaded)) {
                final VenueConfig next = loader.get();
                if (next.dataDir().equals(dataDir)) {
                    venue.markets().update(next);
                }
                loaded = content;
            }
            problem = "";
        } catch (IOException | RuntimeException e) {
            if (!problem.equals(e.toString())) {
                LOG.warn("the paper venue continues unchanged: {}", e.getMessage());
            }
            problem = e.toString();
        }
    }

    private void syncLedgers() throws IOException {
        for (final MarketSlot slot : venue.markets().slots()) {
            final Path ledger = slot.directory().resolve(VenueLedger.FILE_NAME);
            final long bytes = ledger.toFile().length();
            if (bytes != syncedBytes.getOrDefault(ledger, 0L)) {
                if (syncedBytes.containsKey(ledger)) {
                    DurableFiles.forceData(ledger); // a ledger is never renamed, so its directory entry is on disk
                } else {
                    DurableFiles.forceCreated(ledger);
                }
                syncedBytes.put(ledger, bytes);
            }
        }
    }

    @Override
    public int poll() {
        return venue.poll();
    }

    @Override
    public IdleStrategy idle() {
        return venue.idle();
    }

    @Override
    public void close() {
        timer.close();
        venue.close();
    }
}
