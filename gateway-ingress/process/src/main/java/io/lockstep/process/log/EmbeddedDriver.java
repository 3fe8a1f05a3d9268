package io.lockstep.process.log;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.PatientAeron;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.driver.PacketCheck;
import io.lockstep.process.wake.SocketSleeper;
import io.lockstep.process.wake.YoungSleeper;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A gateway's own media driver: one thread, small terms, in the process's runtime directory. */
public final class EmbeddedDriver {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDriver.class);
    private static final int TERM_LENGTH = 256 * 1024;

    /** Whoever is silent for so long is gone; Aeron's own ten seconds are long for one who waits for another leader. */
    private static final long LIVENESS_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long CALM_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(16);

    private EmbeddedDriver() {}

    public static MediaDriver launch(RuntimeDirectory runtime) {
        return MediaDriver.launch(context(runtime));
    }

    /** For people who give commands or watch: a few milliseconds more or less are nothing to them, but load is. */
    public static MediaDriver launchCalm(RuntimeDirectory runtime) {
        return MediaDriver.launch(context(runtime).sharedIdleStrategy(new YoungSleeper(CALM_SLEEP_NS)));
    }

    /** One that wakes for each packet. What its clients send waits for its next turn, unless they ring the sleeper's bell. */
    public static MediaDriver launchWaking(RuntimeDirectory runtime, SocketSleeper sleeper) {
        return MediaDriver.launch(
                sleeper.listenTo(context(runtime), PacketCheck.NONE).sharedIdleStrategy(sleeper));
    }

    /** As it would be launched. */
    public static MediaDriver.Context context(RuntimeDirectory runtime) {
        return PatientAeron.driver()
                .aeronDirectoryName(runtime.file("aeron").getPath())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new BackoffIdleStrategy(1, 1, 50_000, 1_000_000))
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .imageLivenessTimeoutNs(LIVENESS_NS)
                .termBufferSparseFile(true)
                .errorHandler(new ErrorLines(line -> LOG.warn("aeron: {}", line)));
    }
}
