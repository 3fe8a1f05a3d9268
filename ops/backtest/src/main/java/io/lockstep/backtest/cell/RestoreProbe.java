package io.lockstep.backtest.cell;

import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.strategies.RestoreCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.SplittableRandom;

/** Restores snapshots during a backtest of {@code strategy verify}, at random intervals that grow with the run. */
public final class RestoreProbe {
    /** This system property enables it, and names the file that receives the first difference. */
    public static final String RESULT_FILE = "lockstep.verify.restores";

    private final String resultFile = System.getProperty(RESULT_FILE, "");
    private final SplittableRandom random = new SplittableRandom(1);
    private long inputs;
    private long nextInput = resultFile.isEmpty() ? Long.MAX_VALUE : 1;

    RestoreProbe() {}

    void beforeInput(EngineHost host) {
        if (++inputs == nextInput) {
            restore(host);
        }
    }

    private void restore(EngineHost host) {
        final String difference = RestoreCheck.difference(host);
        if (difference == null) {
            nextInput += 1 + random.nextLong(1 + inputs / 3);
            return;
        }
        try {
            Files.writeString(
                    Path.of(resultFile),
                    "At " + Instant.ofEpochSecond(0, host.state().clock().nowNs()) + ", " + difference);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
