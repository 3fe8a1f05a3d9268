package io.lockstep.offsite;

import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.options.SettingsOptions;
import io.lockstep.process.status.StatusServer;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Gauge;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep offsite}. */
@Command(
        name = "lockstep offsite",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Copies the continuous backup and its cold log segments to S3-compatible storage, at intervals,"
                + " until it is stopped (SIGTERM, Ctrl-C).",
        footer = {
            "",
            "Exit codes: 0 uploaded, or stopped on request (143 or 130 by a signal); 1 --once failed; 2 invalid settings.",
            "All settings with their defaults: ops/config/offsite.conf"
        })
public final class OffsiteMain implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(OffsiteMain.class);

    /** A reader of the previous manifest needs its chunks for a while. */
    private static final Duration GARBAGE_AGE = Duration.ofHours(1);

    /** The body of {@code /status}; {@code error} is empty after a successful upload. */
    record Status(String url, long position, @Nullable String capturedAt, String error) {}

    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(names = "--once", description = "Upload once, and exit.")
    private boolean isOnce;

    public static void main(String[] args) {
        System.exit(new CommandLine(new OffsiteMain()).execute(args));
    }

    @Override
    public Integer call() {
        return settings.run((file, all) -> {
            final OffsiteConfig config = OffsiteConfig.load(file, all);
            return () -> isOnce ? uploadOnce(config) : WorkLoop.run("offsite", () -> new Service(config));
        });
    }

    private static int uploadOnce(OffsiteConfig config) {
        try (Bucket bucket = new Bucket(config)) {
            final Uploader uploader = new Uploader(bucket, config.backupDir());
            final Manifest manifest = uploader.upload();
            if (config.deletesCold()) {
                uploader.deleteCold(manifest);
            }
            uploader.collectGarbage(manifest, Instant.now().minus(GARBAGE_AGE));
            System.out.println(config.url() + " has the log up to position " + manifest.position());
            return 0;
        } catch (IOException e) {
            System.err.println("lockstep offsite: " + FileErrors.text(e));
            return 1;
        }
    }

    private static final class Service implements WorkLoop.Worker {
        private final OffsiteConfig config;
        private final Bucket bucket;
        private final Uploader uploader;
        private final Gauge position;
        private final Gauge lastSuccess;
        private final StatusServer statusServer;
        private volatile Status status;
        private long dueNs = System.nanoTime();
        private long garbageDueNs = dueNs;

        Service(OffsiteConfig config) throws IOException {
            this.config = config;
            status = new Status(config.url(), 0, null, "no upload has finished yet");
            bucket = new Bucket(config);
            uploader = new Uploader(bucket, config.backupDir());
            final CollectorRegistry metrics = new CollectorRegistry();
            position = Gauge.build("lockstep_offsite_position", "Log position up to which the bucket has the log")
                    .register(metrics);
            lastSuccess = Gauge.build(
                            "lockstep_offsite_last_success_timestamp_seconds",
                            "When the last upload began that brought new log entries, since 1970")
                    .register(metrics);
            statusServer =
                    new StatusServer(config.httpHost(), config.httpPort(), metrics, () -> status, this::isRecent);
            statusServer.warnOf(() -> status.error());
        }

        private boolean isRecent() {
            return Instant.now().getEpochSecond() - lastSuccess.get()
                    < config.interval().plusMinutes(1).toSeconds();
        }

        @Override
        public int poll() {
            if (System.nanoTime() - dueNs < 0) {
                return 0;
            }
            dueNs = System.nanoTime() + config.interval().toNanos();
            try {
                upload();
            } catch (IOException | RuntimeException e) { // the backup may have moved a file meanwhile
                final String error = e instanceof IOException io ? FileErrors.text(io) : e.toString();
                LOG.warn("the upload failed, and will be retried: {}", error);
                status = new Status(config.url(), status.position(), status.capturedAt(), error);
            }
            return 1;
        }

        private void upload() throws IOException {
            final Manifest manifest = uploader.upload();
            if (!status.error().isEmpty()) {
                LOG.info("{} has the log up to position {}", config.url(), manifest.position());
            }
            if (manifest.position() > status.position()) { // a running cell's log always grows
                lastSuccess.set((double) Instant.parse(manifest.capturedAt()).getEpochSecond());
            }
            position.set((double) manifest.position());
            status = new Status(config.url(), manifest.position(), manifest.capturedAt(), "");
            if (config.deletesCold()) {
                uploader.deleteCold(manifest);
            }
            if (System.nanoTime() - garbageDueNs >= 0) {
                garbageDueNs = System.nanoTime() + GARBAGE_AGE.toNanos();
                uploader.collectGarbage(manifest, Instant.now().minus(GARBAGE_AGE));
            }
        }

        @Override
        public IdleStrategy idle() {
            return new SleepingMillisIdleStrategy(100);
        }

        @Override
        public void close() {
            CloseHelper.quietCloseAll(statusServer, bucket);
        }
    }
}
