package io.lockstep.simulation.world;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The venue's books beside the engine's: wallets, positions and fees, where every order has ended. */
public final class LedgerComparison {
    private final EngineState engine;
    private final World world;
    private final long openingCoinUnits;
    private final List<String> differences = new ArrayList<>();

    private LedgerComparison(World world) {
        engine = world.engine();
        this.world = world;
        openingCoinUnits = world.settings().hasPositions()
                ? world.settings().rules().walletLots() * TradedWorld.UNITS_PER_LOT
                : ModelledVenue.START_UNITS;
    }

    /** @return what differs, each with both numbers */
    public static List<String> differencesOfAllShards(World world) {
        return differences(world, false);
    }

    /** In a position world, unowned coins and fees part a spot position from the sum of its trades. OWNED checks it there. */
    public static List<String> differences(World world) {
        return differences(world, world.settings().hasPositions());
    }

    private static List<String> differences(World world, boolean hasPositions) {
        final LedgerComparison comparison = new LedgerComparison(world);
        comparison.compareWallets();
        world.markets().all().stream()
                .filter(each -> !hasPositions || !each.isSpot())
                .forEach(comparison::compareShard);
        return comparison.differences;
    }

    private PaperAccount account(int id) {
        final TradedMarket any = world.markets().ofAccount(id).getFirst();
        return world.venue(any).account(any);
    }

    private void compareWallets() {
        for (int id = 0; id < world.markets().accounts().size(); id++) {
            final PaperAccount account = account(id);
            final Market market =
                    Objects.requireNonNull(Market.of(world.markets().accounts().get(id)));
            final List<String> assets = Stream.concat(
                            world.markets().ofAccount(id).stream()
                                    .filter(TradedMarket::isSpot)
                                    .map(TradedMarket::coin),
                            Stream.of("USDT"))
                    .toList();
            for (final String asset : assets) {
                final long atVenue = account.balance(market, asset);
                final long wallet = balanceUnits(LedgerKind.WALLET, id, asset);
                final long rounding = balanceUnits(LedgerKind.ROUNDING, id, asset);
                // An opening balance that is read after the first trades already includes their rounding.
                if (wallet != atVenue || rounding != 0) {
                    compare(
                            market + " wallet of " + asset,
                            atVenue - roundingUnits(account, market),
                            wallet
                                    + rounding
                                    + (market != Market.SPOT && (hasOutsideOrder(account, market) || hasLateFill(id))
                                            ? costDifferenceUnits(id, market)
                                            : 0));
                }
            }
        }
    }

    private static boolean hasOutsideOrder(PaperAccount account, Market market) {
        return account.holdings(market).stream()
                .flatMap(holding -> holding.all().stream())
                .anyMatch(order -> ClientOrderId.find(order.clientOrderId()) == null);
    }

    /** Whether an open position has a fill that was booked out of order. */
    private boolean hasLateFill(int accountId) {
        return world.markets().ofAccount(accountId).stream()
                .map(each -> engine.shards().get(each.id()))
                .filter(shard -> shard.position().units() != 0)
                .map(shard -> engine.ledger()
                        .find(
                                LedgerKind.CONTRACTS,
                                shard.shardId(),
                                shard.instrument().quantityAssetId()))
                .anyMatch(
                        contracts -> contracts != null && contracts.comparison().toleranceUnits() > 0);
    }

    /** A trade that is reported after a later close moves PnL between the wallet and the open position's cost, but not their sum. */
    private long costDifferenceUnits(int accountId, Market market) {
        return account(accountId).holdings(market).stream()
                        .flatMap(holding -> holding.positions().stream())
                        .mapToLong(Position::costUnits)
                        .sum()
                - world.markets().ofAccount(accountId).stream()
                        .mapToLong(each ->
                                engine.shards().get(each.id()).position().costUnits())
                        .sum();
    }

    /** Wallets are compared before rounding on both sides, so the engine cannot hide an error by booking it as rounding. */
    private static long roundingUnits(PaperAccount account, Market market) {
        return account.holdings(market).stream()
                .flatMap(holding -> holding.positions().stream())
                .mapToLong(Position::roundingUnits)
                .sum();
    }

    private long balanceUnits(LedgerKind kind, int accountId, String asset) {
        return engine.ledger().balanceUnits(kind, accountId, engine.assets().idOf(asset));
    }

    private void compareShard(TradedMarket traded) {
        final PaperAccount account = account(traded.accountId());
        final Shard shard = Objects.requireNonNull(engine.shards().find(traded.id()));
        final Holding holding = account.holdingOf(world.venue(traded)
                .listing(world.markets().get(shard.instrument().instrumentId())));
        final PositionSide side =
                PositionSide.valueOf(shard.positionSide().name().replace("NET", "BOTH"));
        final String name = traded.venue() + " " + traded.baseAsset() + "USDT";
        final long ownCoinsLots = soldCapitalUnits(shard) / TradedWorld.UNITS_PER_LOT;
        compare(
                name + " position in lots",
                side == PositionSide.BOTH
                        ? holding.positionLots()
                        : holding.position(side).lots(),
                shard.position().lots() - ownCoinsLots);
        if (shard.position().units() == 0) {
            compare(name + " cost of a flat position", 0, shard.position().costUnits());
        }
        final long feesUnits = holding.trades().stream()
                .filter(trade -> trade.positionSide() == side)
                .mapToLong(PaperTrade::feeUnits)
                .sum();
        // The fees for selling the holder's own coins are capital too. The wallet's comparison includes them.
        if (ownCoinsLots == 0 || shard.position().feesUnits() > feesUnits) {
            compare(name + " fees", feesUnits, shard.position().feesUnits());
        }
    }

    /** The coins of the opening balance that were sold without opening a short. */
    private long soldCapitalUnits(Shard shard) {
        final TradedMarket traded = world.markets().get(shard.shardId());
        return traded.isSpot() && shard.accounts().isHeldKnown()
                ? openingCoinUnits + balanceUnits(LedgerKind.CAPITAL, traded.accountId(), traded.coin())
                : 0;
    }

    private void compare(String what, long atVenue, long inEngine) {
        if (atVenue != inEngine) {
            differences.add(what + ": " + atVenue + " at the venue, " + inEngine + " in the engine");
        }
    }
}
