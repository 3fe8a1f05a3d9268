package io.lockstep.gatewayegress.venue;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * What the account holds of an asset, including one that the cell does not trade. Amounts are in 10^-8 of the asset.
 *
 * @param exactWalletUnits without unrealised PnL, including what is locked in orders
 * @param availableUnits what new orders could use; at most {@link #MOST_UNITS}
 * @param lockedUnits what open orders or margin hold
 * @param venueTimeNs when it last changed; 0 where the venue does not report that
 */
public record VenueBalance(
        String asset, BigInteger exactWalletUnits, long availableUnits, long lockedUnits, long venueTimeNs) {
    /** This much or more: some tokens are held by the hundred billion. */
    public static final long MOST_UNITS = Long.MAX_VALUE;

    private static final Pattern AMOUNT = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?");
    private static final int DECIMALS = 8;

    /** Counts all unavailable funds as locked. */
    public VenueBalance(String asset, BigInteger walletUnits, long availableUnits, long venueTimeNs) {
        this(
                asset,
                walletUnits,
                availableUnits,
                availableUnits < 0 ? 0 : Math.max(availableUnits, clamp(walletUnits)) - availableUnits,
                venueTimeNs);
    }

    public VenueBalance(String asset, long walletUnits, long availableUnits, long venueTimeNs) {
        this(asset, BigInteger.valueOf(walletUnits), availableUnits, venueTimeNs);
    }

    /** For a venue that does not announce released funds: the last check before a send must not rely on the lock. */
    public VenueBalance withAllAvailable() {
        return new VenueBalance(asset, exactWalletUnits, walletUnits(), lockedUnits, venueTimeNs);
    }

    /** The wallet, at most {@link #MOST_UNITS}. */
    public long walletUnits() {
        return clamp(exactWalletUnits);
    }

    /** @throws IOException where the text is not an amount */
    public static BigInteger exactUnits(String amount) throws IOException {
        return rounded(amount, RoundingMode.HALF_EVEN);
    }

    private static BigInteger rounded(String amount, RoundingMode mode) throws IOException {
        if (!AMOUNT.matcher(amount).matches()) {
            throw new IOException("invalid asset amount: " + amount);
        }
        final BigInteger units = new BigDecimal(amount)
                .setScale(DECIMALS, mode) // some venues have more decimals
                .unscaledValue();
        if (units.signum() < 0 && units.bitLength() >= Long.SIZE) {
            throw new IOException("the negative balance is out of range: " + amount);
        }
        return units;
    }

    /**
     * An available amount, rounded toward zero, at most {@link #MOST_UNITS}.
     *
     * @throws IOException where the text is not an amount
     */
    public static long units(String amount) throws IOException {
        return clamp(rounded(amount, RoundingMode.DOWN));
    }

    private static long clamp(BigInteger units) {
        return units.bitLength() < Long.SIZE ? units.longValue() : units.signum() * MOST_UNITS;
    }
}
