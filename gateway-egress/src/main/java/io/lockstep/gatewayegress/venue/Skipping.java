package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the items of a session's lists one by one. An unreadable item is left out and passed to the listener, before its query
 * responds. Without a listener it fails the query, so that no caller takes a part of a list for the whole.
 */
public final class Skipping {
    private static final int MAX_CAUSE_LENGTH = 200;

    /** Reads one item of a list. */
    public interface Item<T> {
        T read() throws IOException;
    }

    /** Takes each item that is left out. */
    public interface Listener {
        void onSkipped(UnreadableItem item, String cause);

        /** Replaces {@link #onSkipped} for a fill with a readable trade id. */
        default void onDamaged(UnreadableItem item, String cause, DamagedFill fill) {
            onSkipped(item, cause);
        }
    }

    private @Nullable Listener listener;
    private long count;

    public void setListener(Listener newListener) {
        listener = newListener;
    }

    /** The number of items that were left out so far. */
    public long count() {
        return count;
    }

    /** @param name the asset of a balance or transfer, and the symbol of any other item */
    public <T> Optional<T> read(Kind kind, @Nullable String name, Item<T> item) throws IOException {
        return read(kind, kind.hasAsset() ? null : name, name, item);
    }

    /** A malformed name makes the item unreadable, because it would otherwise pass for one that no shard uses. */
    public <T> Optional<T> read(Kind kind, @Nullable String symbol, @Nullable String asset, Item<T> item)
            throws IOException {
        final String symbolText = Objects.requireNonNullElse(symbol, "");
        final String assetText = Objects.requireNonNullElse(asset, "");
        try {
            if (!kind.hasAsset() || !symbolText.isEmpty()) {
                AssetNames.symbol(symbolText);
            }
            if (kind.hasAsset() && !AssetNames.isAsset(assetText)) {
                throw new IOException("invalid asset name: " + assetText);
            }
            return Optional.of(item.read());
        } catch (IOException e) {
            final UnreadableItem skipped = new UnreadableItem(
                    kind,
                    AssetNames.isSymbol(symbolText) ? symbolText : "",
                    kind.hasAsset() && AssetNames.isAsset(assetText) ? assetText : "");
            final String cause = String.valueOf(e.getMessage()).replaceAll("\\p{Cntrl}", "?");
            if (listener == null) {
                throw new IOException(skipped + ": " + cause, e);
            }
            count++;
            final String shortCause = cause.substring(0, Math.min(cause.length(), MAX_CAUSE_LENGTH));
            if (e instanceof DamagedFill.Found found) {
                listener.onDamaged(skipped, shortCause, found.fill);
            } else {
                listener.onSkipped(skipped, shortCause);
            }
            return Optional.empty();
        }
    }
}
