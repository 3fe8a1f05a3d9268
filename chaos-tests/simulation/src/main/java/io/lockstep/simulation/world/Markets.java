package io.lockstep.simulation.world;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * What a world trades. Every world has BTC and ETH on spot and as perpetuals at its first exchange. A world with programs adds one or two exchanges, and up to two coins.
 *
 * @param accounts the market of each account, by its id
 */
public record Markets(List<Exchange> exchanges, List<Venue> accounts, List<TradedMarket> all) {
    private static final List<String> COINS = List.of("BTC", "ETH", "XAA", "XAB");

    /** Where the prices of the first markets begin. */
    private static final long[] FIRST_TICKS = {60_000_00, 3_000_00, 60_010_00, 3_001_00};

    private static final long[] COIN_TICKS = {60_000_00, 3_000_00, 20_000_00, 10_000_00};
    private static final long USDT = 100_000_000;

    public static Markets of(Exchange first, VenueRules rules, boolean hasMinimum) {
        final Markets markets = new Markets(
                new ArrayList<>(List.of(first)), new ArrayList<>(TradedWorld.markets(first)), new ArrayList<>());
        for (int id = 0; id < TradedWorld.SHARDS; id++) {
            markets.all.add(new TradedMarket(
                    id,
                    0,
                    TradedWorld.account(id),
                    markets.accounts.get(TradedWorld.account(id)),
                    TradedWorld.base(id),
                    FIRST_TICKS[id],
                    1,
                    0,
                    rules.stepLots(),
                    hasMinimum ? TradedWorld.MIN_NOTIONAL_UNITS : 0));
        }
        if (rules.hasPrograms()) {
            markets.extend(new SplittableRandom(rules.programSeed()));
        }
        return markets;
    }

    private void extend(SplittableRandom random) {
        final int coins = random.nextInt(2, COINS.size() + 1);
        IntStream.range(2, coins).forEach(coin -> add(0, 1, coin, random));
        final int direction = random.nextBoolean() ? 1 : -1;
        final int count = random.nextInt(4) == 0 ? 3 : 2;
        for (int index = 1; index < count; index++) {
            final Exchange exchange = VenueRegistry.EXCHANGES.get(Math.floorMod(
                    VenueRegistry.EXCHANGES.indexOf(exchanges.getFirst()) + direction * index,
                    VenueRegistry.EXCHANGES.size()));
            exchanges.add(exchange);
            accounts.add(index == 2 && random.nextBoolean() ? exchange.spot() : exchange.perpetual());
            for (int coin = 0; coin < (index == 1 ? coins : 1); coin++) {
                add(index, accounts.size() - 1, coin, random);
            }
        }
    }

    private void add(int exchangeIndex, int accountId, int coin, SplittableRandom random) {
        final Venue venue = accounts.get(accountId);
        final int multiple = random.nextInt(5) == 0 && !VenueRegistry.isSpot(venue) ? 1_000 : 1;
        final int contractExponent = -random.nextInt(3);
        all.add(new TradedMarket(
                all.size(),
                exchangeIndex,
                accountId,
                venue,
                COINS.get(coin),
                COIN_TICKS[coin] * multiple,
                multiple,
                venue == Venue.OKX_SWAP ? contractExponent : 0,
                oneOf(random, 1, 1, 10, 25),
                oneOf(random, 0, 2, 5, 20) * USDT));
    }

    private static long oneOf(SplittableRandom random, long... values) {
        return values[random.nextInt(values.length)];
    }

    public TradedMarket get(int id) {
        return all.get(id);
    }

    public int size() {
        return all.size();
    }

    public List<TradedMarket> ofCoin(String coin) {
        return all.stream().filter(each -> each.coin().equals(coin)).toList();
    }

    public List<TradedMarket> ofExchange(int exchangeIndex) {
        return all.stream()
                .filter(each -> each.exchangeIndex() == exchangeIndex)
                .toList();
    }

    public List<TradedMarket> ofAccount(int accountId) {
        return all.stream().filter(each -> each.accountId() == accountId).toList();
    }
}
