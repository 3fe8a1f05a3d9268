package io.lockstep.gatewayegress.venue;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Selects the unreadable items that a list can do without. Any other unreadable item fails the whole query. */
@FunctionalInterface
public interface Skipping {
    Skipping NONE = (_, _) -> false;

    /** Reads one item of a list. */
    interface Item<T> {
        T read() throws IOException;
    }

    /** @param name the item's asset or symbol */
    boolean skips(String name, IOException cause);

    /** An item without a name is never skipped, because it could be any asset or symbol. */
    default <T> Optional<T> read(@Nullable String name, Item<T> item) throws IOException {
        if (name == null || name.isEmpty() || name.equals("null") || name.equals("[]")) {
            throw new IOException("an item has no asset or symbol");
        }
        try {
            return Optional.of(item.read());
        } catch (IOException e) {
            if (skips(name, e)) {
                return Optional.empty();
            }
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }
}
