package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;
import java.util.Collection;
import java.util.Locale;

/** An item of an account's list that could not be read. A name is empty if it is unreadable too, or if the kind has none. */
public record UnreadableItem(Kind kind, String symbol, String asset) {
    /** The list that contains an item. */
    public enum Kind {
        BALANCE,
        POSITION,
        OPEN_ORDER,
        PAST_ORDER,
        FILL,
        /** Funding, or another row of the account's statement. */
        BOOKING,
        /** A row of {@link AccountQueries#transferHistory}. */
        TRANSFER,
        /** The terms that orders need, such as the contract size. */
        INSTRUMENT;

        boolean hasAsset() {
            return this == BALANCE || this == BOOKING || this == TRANSFER;
        }
    }

    /** Whether it may hold a shard's money. An item without a name may hold any shard's. */
    public boolean affects(VenueShard shard, Collection<VenueShard> ofAccount) {
        if (kind == Kind.PAST_ORDER) {
            return false;
        } else if (!kind.hasAsset()) {
            return isOf(shard.symbol());
        } else if (ofAccount.stream().anyMatch(each -> each.symbol().equals(symbol))) {
            return symbol.equals(shard.symbol());
        }
        return shard.isSpot() ? isIn(shard.baseAsset()) || isIn(shard.quoteAsset()) : isIn(shard.settleAsset());
    }

    public boolean affectsAny(Collection<VenueShard> shards) {
        return shards.stream().anyMatch(shard -> affects(shard, shards));
    }

    /** Whether it may belong to a symbol. */
    public boolean isOf(String other) {
        return symbol.isEmpty() || symbol.equals(other);
    }

    /** Whether it may be in an asset. */
    public boolean isIn(String other) {
        return asset.isEmpty() || asset.equals(other);
    }

    @Override
    public String toString() {
        final String name = symbol.isEmpty() ? asset : symbol;
        return "an unreadable " + kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                + (name.isEmpty() ? " without a name" : " of " + name);
    }
}
