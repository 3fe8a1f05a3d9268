package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.Decimals;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Converts the decimal numbers in a venue's account messages. */
public final class VenueNumbers {
    private static final TextFormat DECIMAL = new TextFormat("-?[0-9]{1,18}(\\.[0-9]{1,30})?");
    private static final TextFormat OPTIONAL =
            new TextFormat("(-?[0-9]{1,30}(\\.[0-9]{1,30})?([eE][-+]?[0-9]{1,2})?)?");
    private static final int UNIT_EXPONENT = -8;

    private VenueNumbers() {}

    /** The price of a fill, in ticks; 0 if it is finer than those, as an old fill may be. */
    public static long exact(String text, int exponent) throws IOException {
        final long parsed = Decimals.parse(text, exponent);
        if (parsed == Decimals.INVALID
                && decimal(text).signum() > 0
                && decimal(text).stripTrailingZeros().scale() > -exponent) {
            return 0;
        }
        if (parsed <= 0) {
            throw new IOException("invalid price or quantity for this instrument: " + text);
        }
        return parsed;
    }

    /** The whole lots of a fill; 0 if it is too fine even for {@link #lotFraction}. */
    public static long wholeLots(String quantity, int exponent) throws IOException {
        return lotFraction(quantity, exponent) == 0
                ? exact(quantity, exponent)
                : lots(quantity, exponent).longValue();
    }

    /** The rest of a fill, as in {@link ExecutionReport#lotFraction}. */
    public static long lotFraction(String quantity, int exponent) throws IOException {
        if (exact(quantity, exponent) > 0) {
            return 0;
        }
        final BigDecimal lots = lots(quantity, exponent).stripTrailingZeros();
        return lots.scale() > ExecutionReport.FRACTION_DIGITS
                        || lots.toBigInteger().bitLength() >= Long.SIZE
                ? 0
                : lots.remainder(BigDecimal.ONE)
                        .movePointRight(ExecutionReport.FRACTION_DIGITS)
                        .longValue();
    }

    /** A quantity in lots, with a scale above 0 only if it has a fraction; 0 if the text is no number. */
    public static BigDecimal lots(String quantity, int exponent) {
        final long whole = Decimals.parse(quantity, exponent);
        if (whole != Decimals.INVALID) {
            return BigDecimal.valueOf(whole);
        }
        return DECIMAL.matches(quantity)
                ? new BigDecimal(quantity).movePointLeft(exponent).stripTrailingZeros()
                : BigDecimal.ZERO;
    }

    /** A price that the venue calculated, as for a liquidation, rounded to the nearest tick. */
    public static long calculatedPrice(String price, int exponent) throws IOException {
        final long ticks = nearest(price, exponent);
        if (ticks <= 0) {
            throw new IOException("the venue sent an invalid price: " + price);
        }
        return ticks;
    }

    /** An amount of either sign, rounded to 10^-8 of its asset. */
    public static long units(String amount) throws IOException {
        return nearest(amount, UNIT_EXPONENT);
    }

    /**
     * A fee in units. One in a spot market's base asset is rounded up, so that the position never exceeds what can be sold.
     *
     * @param paid negative for a rebate
     */
    public static long feeUnits(BigDecimal paid, String asset, VenueShard shard) throws IOException {
        final boolean reducesPosition = shard.isSpot() && asset.equals(shard.baseAsset());
        return units((reducesPosition ? paid.setScale(-UNIT_EXPONENT, RoundingMode.CEILING) : paid).toPlainString());
    }

    /** The text of a number that the venue leaves out, or empty, if it does not apply. */
    public static String optional(FlatJson json, String path) throws IOException {
        final String text = json.optional(path);
        if (!OPTIONAL.matches(text)) {
            throw new IOException(path + " is not a number: " + text);
        }
        return text;
    }

    public static BigDecimal decimal(String text) throws IOException {
        if (!DECIMAL.matches(text)) {
            throw new IOException("the venue sent an invalid amount: " + text);
        }
        return new BigDecimal(text);
    }

    private static long nearest(String amount, int exponent) throws IOException {
        try {
            return decimal(amount)
                    .setScale(-exponent, RoundingMode.HALF_EVEN)
                    .unscaledValue()
                    .longValueExact();
        } catch (ArithmeticException e) {
            throw new IOException("amount out of range: " + amount, e);
        }
    }
}
