package io.lockstep.simulation.world;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import java.math.BigDecimal;
import java.util.List;

/** The first four {@link Markets}, which every world has: two symbols in each of two accounts. A shard has its instrument's number. */
public final class TradedWorld {
    /** Account 0 trades spot, and account 1 perpetuals. */
    private static final int ACCOUNTS = 2;

    static final List<String> BASES = List.of("BTC", "ETH");
    public static final int SHARDS = ACCOUNTS * BASES.size();

    /** In position worlds: 2 USDT, which small orders and partial fills do not reach. */
    public static final long MIN_NOTIONAL_UNITS = 200_000_000;

    /** A lot is 0.00001 coins, and a unit 0.00000001. */
    public static final long UNITS_PER_LOT = 1_000;

    private static final long MUCH = Long.MAX_VALUE / 8;
    private static final CellConfig.Limits LIMITS =
            Harness.POSITION_WORLD.pairLimits(BigDecimal.valueOf(ModelledVenue.SMALL_WALLET_UNITS, 8));

    private TradedWorld() {}

    public static int account(int shard) {
        return shard / BASES.size();
    }

    public static boolean isSpot(int shard) {
        return account(shard) == 0;
    }

    /** By account. */
    public static List<Venue> markets(Exchange exchange) {
        return List.of(exchange.spot(), exchange.perpetual());
    }

    /** If the markets share a wallet, each account needs its own key. */
    public static String apiKey(Enum<?> market) {
        return VenueRegistry.exchange(market).equals(VenueRegistry.DEFAULT) ? ModelledWire.API_KEY : market.name();
    }

    /** In hedge mode the two derivative shards are the long and the short side of one instrument. */
    public static int instrument(int shard, boolean isHedged) {
        return isHedged && !isSpot(shard) ? BASES.size() : shard;
    }

    public static PositionSide side(int shard, boolean isHedged) {
        if (!isHedged || isSpot(shard)) {
            return PositionSide.NET;
        }
        return shard == BASES.size() ? PositionSide.LONG : PositionSide.SHORT;
    }

    public static String base(int shard) {
        return BASES.get(shard % BASES.size());
    }

    /** Tells the engine what can be traded. */
    static void list(Markets markets, Voice feed) {
        for (TradedMarket market : markets.all()) {
            feed.say(market.define(feed.begin(new InstrumentDefinedEncoder())));
            feed.say(feed.begin(new FeedStatusEncoder())
                    .instrumentId(market.id())
                    .state(FeedState.SYNCED));
        }
    }

    /** Tells the engine what is to be traded, when it knows what can be. */
    static void define(Markets markets, Voice operator, boolean isHedged) {
        for (int id = 0; id < markets.size(); id++) {
            operator.say(operator.begin(new ShardDefinedEncoder())
                    .shardId(id)
                    .accountId(markets.get(id).accountId())
                    .instrumentId(instrument(id, isHedged))
                    .positionSide(side(id, isHedged)));
            operator.say(operator.begin(new RiskLimitsSetEncoder())
                    .shardId(id)
                    .maxOrderLots(MUCH)
                    .maxOrderNotionalUnits(Decimals.parse(LIMITS.maxOrderNotional(), -8))
                    .priceCollarPpm(LIMITS.priceCollarPpm())
                    .maxPositionLots(MUCH)
                    .maxOrdersPerWindow(LIMITS.maxOrders())
                    .windowNs(LIMITS.windowNs())
                    .staleAfterNs(LIMITS.staleAfterNs())
                    .placeWithinNs(LIMITS.placeWithinNs()));
        }
    }

    /** A quantity as users write it. */
    public static String quantity(long lots) {
        return BigDecimal.valueOf(lots, 5).toPlainString();
    }

    public static String price(long ticks) {
        return BigDecimal.valueOf(ticks, 2).toPlainString();
    }

    /** In 10^-8 USDT. */
    public static long valueUnits(long ticks, long lots) {
        return 10 * ticks * lots;
    }
}
