package io.lockstep.edge.inbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.edge.model.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Each user's notification preferences and read marker. Thread-safe. */
public final class InboxUsers {
    /** @param readUntil notifications up to this time are read */
    public record User(NotificationPreferences preferences, Instant readUntil) {
        public User {
            Objects.requireNonNull(preferences, "preferences");
            Objects.requireNonNull(readUntil, "readUntil");
        }
    }

    private static final User NEW = new User(NotificationPreferences.DEFAULT, Instant.EPOCH);

    private final @Nullable Path file;
    private final Map<String, User> byName = new TreeMap<>();

    /** @param people the file of the edge's users; null keeps everything in memory */
    public static InboxUsers beside(@Nullable Path people) throws IOException {
        return new InboxUsers(people == null ? null : people.resolveSibling(people.getFileName() + "-inbox.json"));
    }

    private InboxUsers(@Nullable Path file) throws IOException {
        this.file = file;
        if (file != null && Files.exists(file)) {
            try {
                byName.putAll(Json.MAPPER.readValue(file.toFile(), new TypeReference<Map<String, User>>() {}));
            } catch (JsonProcessingException e) {
                throw new IOException(
                        file + " is damaged: delete it to reset all notification preferences. "
                                + e.getOriginalMessage(),
                        e);
            }
        }
    }

    public synchronized User get(String name) {
        return byName.getOrDefault(name, NEW);
    }

    public synchronized void setPreferences(String name, NotificationPreferences preferences) {
        put(name, new User(preferences, get(name).readUntil()));
    }

    /** The marker never moves back, so a second browser with an older view cannot undo it. */
    public synchronized void markRead(String name, Instant until) {
        if (until.isAfter(get(name).readUntil())) {
            put(name, new User(get(name).preferences(), until));
        }
    }

    private void put(String name, User user) {
        if (file != null) {
            final Map<String, User> changed = new TreeMap<>(byName);
            changed.put(name, user);
            try {
                DurableFiles.replacePrivate(file, Json.bytes(changed));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot save the notification preferences to " + file, e);
            }
        }
        byName.put(name, user);
    }
}
