package io.lockstep.simulation.world;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.FrontEnd;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** What is traded: two symbols at each of two venues, an account at each; a shard has its instrument's number. */
public final class TradedWorld {
    /** Account 0 trades spot, and account 1 perpetuals. */
    static final int ACCOUNTS = 2;

    static final List<String> BASES = List.of("BTC", "ETH");
    public static final int SHARDS = ACCOUNTS * BASES.size();

    /** Where prices begin, in ticks of 0.01. */
    static final long[] MIDDLES = {60_000_00, 3_000_00, 60_010_00, 3_001_00};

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
    static String apiKey(Enum<?> market) {
        return VenueRegistry.exchange(market).equals(VenueRegistry.DEFAULT) ? ModelledWire.API_KEY : market.name();
    }

    /** The exchange's own spelling of a symbol. */
    static String symbol(Exchange exchange, int shard) {
        return exchange.find(FrontEnd.class)
                .map(frontEnd -> frontEnd.parseSymbols(List.of(symbol(shard)))
                        .get(account(shard))
                        .symbol())
                .orElse(symbol(shard));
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

    static String symbol(int shard) {
        return base(shard) + "USDT";
    }

    static List<FeedInstrument> listed(Exchange exchange, boolean hasMinimum) {
        return listed(exchange, hasMinimum, 1);
    }

    static List<FeedInstrument> listed(Exchange exchange, boolean hasMinimum, long stepLots) {
        final List<FeedInstrument> listed = new ArrayList<>();
        for (int id = 0; id < SHARDS; id++) {
            listed.add(new FeedInstrument(
                    id,
                    markets(exchange).get(account(id)),
                    isSpot(id) ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                    symbol(id),
                    base(id),
                    "USDT",
                    -2,
                    -5,
                    1,
                    stepLots,
                    stepLots,
                    1_000_000_000,
                    hasMinimum ? MIN_NOTIONAL_UNITS : 0,
                    isSpot(id) ? FeedTerms.spot("USDT") : FeedTerms.perpetual("USDT")));
        }
        return listed;
    }

    /** Tells the engine what can be traded. */
    static void list(Exchange exchange, Voice feed, boolean hasMinimum, long stepLots) {
        for (int id = 0; id < SHARDS; id++) {
            final InstrumentDefinedEncoder instrument = PlainInstrument.encode(
                            feed.begin(new InstrumentDefinedEncoder()), id, base(id), 1_000_000_000)
                    .venue(markets(exchange).get(account(id)))
                    .symbol(symbol(exchange, id))
                    .quantityStepLots(stepLots)
                    .minQuantityLots(stepLots)
                    .minNotionalUnits(hasMinimum ? MIN_NOTIONAL_UNITS : 0);
            if (!isSpot(id)) {
                instrument.kind(InstrumentKind.LINEAR_PERPETUAL).fundingIntervalNs(FeedTerms.EIGHT_HOURS_NS);
            }
            feed.say(instrument);
            feed.say(feed.begin(new FeedStatusEncoder()).instrumentId(id).state(FeedState.SYNCED));
        }
    }

    /** Tells the engine what is to be traded, when it knows what can be. */
    static void define(Voice operator, boolean isHedged) {
        for (int id = 0; id < SHARDS; id++) {
            operator.say(operator.begin(new ShardDefinedEncoder())
                    .shardId(id)
                    .accountId(account(id))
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
