package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.process.log.LogWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a trip of the pre-trade check in a file until the log has it. A restart before that would otherwise reopen the gate without a halt. */
final class StoredTrip {
    private static final Logger LOG = LoggerFactory.getLogger(StoredTrip.class);

    private enum State {
        OPEN,
        RESTORED,
        STORED,
        COMMITTED
    }

    private final Path file;
    private final AssetRiskGate gate;
    private final Sender sender;
    private final LogWriter writer;
    private State state = State.OPEN;

    StoredTrip(Path file, AssetRiskGate gate, Sender sender, LogWriter writer) throws IOException {
        this.file = file;
        this.gate = gate;
        this.sender = sender;
        this.writer = writer;
        if (Files.exists(file)) {
            gate.trip("before the restart, " + Files.readString(file));
            state = State.RESTORED;
        }
    }

    void poll(boolean hasLease) {
        final String cause = gate.closedBecause();
        if (cause == null) {
            return;
        }
        try {
            if (state == State.OPEN) {
                state = State.STORED;
                DurableFiles.replace(file, cause.getBytes(StandardCharsets.UTF_8));
            } else if (state == State.RESTORED && hasLease) {
                state = State.STORED;
                sender.stop(cause);
            } else if (state == State.STORED && hasLease && isCommitted()) {
                state = State.COMMITTED;
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            LOG.warn("cannot update {}: {}", file, e.toString());
        }
    }

    private boolean isCommitted() {
        return sender.hasReportedClosedGate() && writer.acknowledged() >= writer.lastSequence();
    }
}
