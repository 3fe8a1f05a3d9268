package io.lockstep.simulation.world;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.Venue;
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
import java.util.stream.IntStream;

/** The venue's books beside the engine's: wallets, positions and fees, where every order has ended. */
public final class LedgerComparison {
    private final EngineState engine;
    private final ModelledVenue venue;
    private final long openingCoinUnits;
    private final List<String> differences = new ArrayList<>();

    private LedgerComparison(World world) {
        engine = world.engine();
        venue = world.venue();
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
        IntStream.range(0, TradedWorld.SHARDS)
                .filter(id -> !hasPositions || !TradedWorld.isSpot(id))
                .forEach(comparison::compareShard);
        return comparison.differences;
    }

    private Venue market(int accountId) {
        return venue.exchange()
                .listings()
                .all()
                .get(accountId * TradedWorld.BASES.size())
                .rules()
                .venue();
    }

    private PaperAccount account(int id) {
        return venue.exchange().account(TradedWorld.apiKey(market(id)));
    }

    private void compareWallets() {
        for (int id = 0; id < TradedWorld.ACCOUNTS; id++) {
            final PaperAccount account = account(id);
            final Market market = Objects.requireNonNull(Market.of(market(id)));
            final List<String> assets = market == Market.SPOT ? List.of("BTC", "ETH", "USDT") : List.of("USDT");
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
                                    + (market != Market.SPOT && hasOutsideOrder(account, market)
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

    /** An outside trade that is reported after a later close moves PnL between the wallet and the open position's cost, but not their sum. */
    private long costDifferenceUnits(int accountId, Market market) {
        return account(accountId).holdings(market).stream()
                        .flatMap(holding -> holding.positions().stream())
                        .mapToLong(Position::costUnits)
                        .sum()
                - IntStream.range(0, TradedWorld.SHARDS)
                        .filter(id -> TradedWorld.account(id) == accountId)
                        .mapToLong(id -> engine.shards().get(id).position().costUnits())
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

    private void compareShard(int id) {
        final PaperAccount account = account(TradedWorld.account(id));
        final Shard shard = Objects.requireNonNull(engine.shards().find(id));
        final Holding holding = account.holdingOf(
                venue.exchange().listings().all().get(shard.instrument().instrumentId()));
        final PositionSide side =
                PositionSide.valueOf(shard.positionSide().name().replace("NET", "BOTH"));
        final String name = market(TradedWorld.account(id)) + " " + TradedWorld.symbol(id);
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
        final int id = shard.shardId();
        return TradedWorld.isSpot(id) && shard.accounts().isHeldKnown()
                ? openingCoinUnits + balanceUnits(LedgerKind.CAPITAL, TradedWorld.account(id), TradedWorld.base(id))
                : 0;
    }

    private void compare(String what, long atVenue, long inEngine) {
        if (atVenue != inEngine) {
            differences.add(what + ": " + atVenue + " at the venue, " + inEngine + " in the engine");
        }
    }
}
