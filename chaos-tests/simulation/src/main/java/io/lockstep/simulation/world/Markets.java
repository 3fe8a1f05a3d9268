package io.lockstep.simulation.world;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.services.ExtremeInstrument;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * What a world trades. Every world has BTC and ETH on spot and as perpetuals at its first exchange. A world with programs adds one or two exchanges, and up to two coins.
 * In half of the worlds with such coins, the last one is an extreme of the exchanges' lists.
 *
 * @param accounts the market of each account, by its id
 */
public record Markets(List<Exchange> exchanges, List<Venue> accounts, List<TradedMarket> all) {
    private static final List<Coin> COINS = List.of(
            Coin.plain("BTC", 60_000_00),
            Coin.plain("ETH", 3_000_00),
            Coin.plain("XAA", 20_000_00),
            Coin.plain("XAB", 10_000_00));

    /** Where the prices of the first markets begin. */
    private static final long[] FIRST_TICKS = {60_000_00, 3_000_00, 60_010_00, 3_001_00};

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
                    COINS.get(id % TradedWorld.BASES.size()),
                    FIRST_TICKS[id],
                    1,
                    0,
                    rules.stepLots(),
                    hasMinimum ? TradedWorld.MIN_NOTIONAL_UNITS : 0));
        }
        if (rules.hasPrograms()) {
            markets.extend(new SplittableRandom(rules.programSeed()));
            final SplittableRandom random = new SplittableRandom(~rules.programSeed());
            final ExtremeInstrument extreme = Coin.EXTREMES.get(random.nextInt(Coin.EXTREMES.size()));
            if (random.nextBoolean() && markets.canList(extreme)) {
                markets.replaceLastCoin(extreme);
            }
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
                COINS.get(coin).ticks() * multiple,
                multiple,
                venue == Venue.OKX_SWAP ? contractExponent : 0,
                oneOf(random, 1, 1, 10, 25),
                oneOf(random, 0, 2, 5, 20) * USDT));
    }

    /** OKX's names have only Latin letters and digits. */
    private boolean canList(ExtremeInstrument extreme) {
        return extreme.base().matches("[A-Z0-9]+") || !accounts.contains(Venue.OKX_SWAP);
    }

    /** The market at the extreme's own venue also gets its contract size and its step. */
    private void replaceLastCoin(ExtremeInstrument extreme) {
        final Coin coin = Coin.of(extreme);
        final Coin last = ofAccount(1).getLast().asset();
        final long stepLots = extreme.step()
                .multiply(extreme.contractSize())
                .movePointLeft(coin.lotExponent())
                .longValue();
        all.replaceAll(each -> {
            if (!each.asset().equals(last) || TradedWorld.BASES.contains(last.name())) {
                return each;
            }
            final boolean isOwn = each.venue() == extreme.venue();
            final int multiple = isOwn || !coin.name().matches("[A-Z]+") ? 1 : each.multiple();
            return new TradedMarket(
                    each.id(),
                    each.exchangeIndex(),
                    each.accountId(),
                    each.venue(),
                    coin,
                    coin.ticks() * multiple,
                    multiple,
                    isOwn ? Coin.exponent(extreme.contractSize()) : each.contractExponent(),
                    isOwn ? Math.max(1, stepLots) : each.stepLots(),
                    each.minNotionalUnits());
        });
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
