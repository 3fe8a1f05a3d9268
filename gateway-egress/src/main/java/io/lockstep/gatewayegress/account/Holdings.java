package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An account's wallets and positions as the venue reports them. What is neither listed nor skipped is zero.
 *
 * @param skipped the balances and positions that were unreadable
 */
record Holdings(List<VenueBalance> balances, List<VenuePosition> positions, List<UnreadableItem> skipped) {
    Holdings(List<VenueBalance> balances, List<VenuePosition> positions) {
        this(balances, positions, List.of());
    }

    static void query(
            long nowNs, VenueSession session, UnreadableItems unreadable, Consumer<VenueAnswer<Holdings>> then) {
        final UnreadableItems.Reading ofBalances = unreadable.begin(Kind.BALANCE);
        final UnreadableItems.Reading ofPositions = unreadable.begin(Kind.POSITION);
        final Supplier<List<UnreadableItem>> end = () -> {
            ofBalances.end();
            ofPositions.end();
            return Stream.concat(ofBalances.skipped().stream(), ofPositions.skipped().stream())
                    .toList();
        };
        final Consumer<List<VenueBalance>> queryPositions = balances -> session.positions(
                nowNs, VenueAnswer.map(positions -> new Holdings(balances, positions, end.get()), then));
        session.balances(nowNs, VenueAnswer.onOk(queryPositions, then));
    }

    /** Whether {@link #walletUnits} can be relied on. */
    boolean knows(String asset) {
        return skipped.stream().noneMatch(item -> item.kind() == Kind.BALANCE && item.isIn(asset));
    }

    /** Whether {@link #lots} can be relied on. */
    boolean knows(VenueShard shard) {
        return skipped.stream().noneMatch(item -> item.kind() == Kind.POSITION && item.isOf(shard.symbol()));
    }

    /** Whether wallets and positions are the same; what is available of them changes with every price. */
    boolean isSame(Holdings other) {
        return amounts().equals(other.amounts());
    }

    private List<Object> amounts() {
        final List<Object> amounts = new ArrayList<>(skipped);
        balances.forEach(each -> amounts.addAll(List.of(each.asset(), each.exactWalletUnits())));
        positions.forEach(each -> amounts.addAll(List.of(each.symbol(), each.side(), each.quantityUnits())));
        return amounts;
    }

    /** In 10^-8 of the asset. */
    BigInteger walletUnits(String asset) {
        for (final VenueBalance balance : balances) {
            if (balance.asset().equals(asset)) {
                return balance.exactWalletUnits();
            }
        }
        return BigInteger.ZERO;
    }

    /** The whole lots of the position that a shard trades. */
    long lots(VenueShard shard) {
        for (final VenuePosition position : positions) {
            if (isOf(shard, position)) {
                return position.lots(shard.quantityExponent());
            }
        }
        return 0;
    }

    /** Whether a position is the one that a shard trades. */
    static boolean isOf(VenueShard shard, VenuePosition position) {
        return position.symbol().equals(shard.symbol()) && position.side() == side(shard.positionSide());
    }

    private static VenuePosition.Side side(PositionSide side) {
        return switch (side) {
            case LONG -> VenuePosition.Side.LONG;
            case SHORT -> VenuePosition.Side.SHORT;
            default -> VenuePosition.Side.BOTH;
        };
    }

    /** The wallets that the shards' trades change, by name. */
    static List<String> assets(Collection<VenueShard> shards) {
        final Set<String> assets = new TreeSet<>();
        for (final VenueShard shard : shards) {
            assets.addAll(
                    shard.isSpot() ? List.of(shard.baseAsset(), shard.quoteAsset()) : List.of(shard.settleAsset()));
        }
        return List.copyOf(assets);
    }

    /**
     * Whether every behaviour level can compare a wallet. Before level 6 the ledger is limited to 64 bits, and does not allow
     * for the venue's rounding of realised PnL while a position is open.
     */
    boolean isComparableAtAnyLevel(String asset) {
        return walletUnits(asset).bitLength() < Long.SIZE
                && skipped.stream().noneMatch(item -> item.kind() == Kind.POSITION)
                && positions.stream().allMatch(position -> position.quantityUnits() == 0);
    }

    /** When a wallet last changed; 0 where the venue does not report that. */
    long balancesTimeNs() {
        return balances.stream().mapToLong(VenueBalance::venueTimeNs).max().orElse(0);
    }

    /** When a position last changed; 0 where the venue does not report that. */
    long positionsTimeNs() {
        return positions.stream().mapToLong(VenuePosition::venueTimeNs).max().orElse(0);
    }
}
