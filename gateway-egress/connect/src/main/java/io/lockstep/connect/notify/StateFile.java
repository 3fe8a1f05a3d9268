package io.lockstep.connect.notify;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.events.EventJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the notifier's state. A failure is only logged, because a full disk is a reason to send alerts. Thread-safe. */
final class StateFile {
    static final ObjectMapper JSON = EventJson.newMapper();

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
    private static final Duration CURSOR_INTERVAL = Duration.ofSeconds(5);

    private final Path file;
    private @Nullable NotifierState saved;
    private Instant savedAt = Instant.EPOCH;
    private volatile String error = "";

    StateFile(Path file) {
        this.file = file;
    }

    /** Without a readable file, the notifier starts at the present and reports the conditions that still hold. */
    NotifierState load(Instant now) {
        try {
            final NotifierState state = Files.exists(file) ? JSON.readValue(file.toFile(), NotifierState.class) : null;
            return state == null ? NotifierState.initial(now) : state;
        } catch (IOException e) {
            LOG.error("cannot read {}, so undelivered notifications are lost: {}", file, e.getMessage());
            return NotifierState.initial(now);
        }
    }

    /**
     * Saves at once if messages were queued or delivered, and otherwise every few seconds.
     *
     * @param current is read under the lock, so an older state never replaces a newer one
     */
    synchronized void update(Supplier<NotifierState> current, Instant now) {
        final NotifierState state = current.get();
        final boolean isCursorDue = !now.isBefore(savedAt.plus(CURSOR_INTERVAL)) && !state.equals(saved);
        if (saved == null || state.differsInMessagesFrom(saved) || isCursorDue) {
            savedAt = now;
            save(state);
        }
    }

    synchronized void save(NotifierState state) {
        try {
            DurableFiles.replacePrivate(file, JSON.writeValueAsBytes(state));
            saved = state;
            error = "";
        } catch (IOException e) {
            final String text = "cannot save " + file + ", so a restart may repeat or miss notifications: " + e;
            if (error.isEmpty()) {
                LOG.error("{}", text);
            }
            error = text;
        }
    }

    /** Empty if the last save succeeded. */
    String error() {
        return error;
    }
}
