package io.lockstep.simulation.world;

import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.services.ExtremeInstrument;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What all markets of one coin share. A lot is worth between 0.03 and 1 USDT, so that the same numbers of lots suit every coin.
 *
 * @param ticks where its price begins
 * @param tickExponent a tick is 10 to this power of USDT
 * @param lotExponent a lot is 10 to this power of the coin
 */
public record Coin(String name, long ticks, int tickExponent, int lotExponent) {
    /** A world's positions in a cheaper coin would exceed the limit of 92 billion coins. */
    private static final BigDecimal LOWEST_PRICE = new BigDecimal("0.00001");

    /** The extremes of the exchanges' lists that a world can trade beside BTC. */
    static final List<ExtremeInstrument> EXTREMES = ExtremeInstrument.all().stream()
            .filter(each -> !VenueRegistry.isSpot(each.venue())
                    && each.quote().equals("USDT")
                    && !each.base().equals("BTC")
                    && each.base().getBytes(StandardCharsets.UTF_8).length <= InstrumentDefinedEncoder.baseAssetLength()
                    && each.price().compareTo(LOWEST_PRICE) >= 0)
            .toList();

    static Coin plain(String name, long cents) {
        return new Coin(name, cents, -2, -5);
    }

    static Coin of(ExtremeInstrument extreme) {
        final int tickExponent = exponent(extreme.tick());
        return new Coin(
                extreme.base(),
                extreme.price().movePointLeft(tickExponent).longValueExact(),
                tickExponent,
                -1 - exponent(extreme.price()));
    }

    /** The power of ten of the first digit. */
    static int exponent(BigDecimal number) {
        return number.precision() - number.scale() - 1;
    }
}
