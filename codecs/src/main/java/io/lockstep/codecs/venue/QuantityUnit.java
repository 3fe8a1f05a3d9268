package io.lockstep.codecs.venue;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an exchange's quantity of 1 stands for, and its conversion to coins.
 *
 * @param asset the base asset as listed; for an inverse contract the quote asset, which then takes the place of the coin
 */
public record QuantityUnit(BigDecimal size, String asset) {
    private static final Pattern CONTRACTS = Pattern.compile("contracts of (\\d+(?:\\.\\d+)?) (.+)");

    /** The inverse of {@link #label}. */
    public static QuantityUnit ofLabel(String label) {
        final Matcher contracts = CONTRACTS.matcher(label);
        return contracts.matches()
                ? new QuantityUnit(new BigDecimal(contracts.group(1)), contracts.group(2))
                : new QuantityUnit(BigDecimal.ONE, label);
    }

    /** As metrics and the API name the unit: "BTC" or "contracts of 0.01 BTC". */
    public String label() {
        return countsContracts() ? "contracts of " + size.stripTrailingZeros().toPlainString() + " " + asset : asset;
    }

    private boolean countsContracts() {
        return size.compareTo(BigDecimal.ONE) != 0;
    }

    /** Whether quantities need no conversion. */
    public boolean isCoins() {
        return !countsContracts() && coin().equals(asset);
    }

    public String coin() {
        return Coin.of(asset).name();
    }

    public BigDecimal coins(BigDecimal quantity) {
        return isCoins()
                ? quantity
                : quantity.multiply(size)
                        .multiply(BigDecimal.valueOf(Coin.of(asset).multiple()))
                        .stripTrailingZeros();
    }

    /** "0.4 BTC", or "0.4 BTC (40 contracts)": the exchange's quantity stays visible, because commands take it. */
    public String text(BigDecimal quantity) {
        final String own =
                quantity.stripTrailingZeros().toPlainString() + (countsContracts() ? " contracts" : " x " + asset);
        return coins(quantity).toPlainString() + " " + coin() + (isCoins() ? "" : " (" + own + ")");
    }

    /** For a text that also names the instrument: a quantity that is already in coins stays as it is. */
    public String shortText(String quantity) {
        return isCoins() ? quantity : text(new BigDecimal(quantity));
    }

    /** "40 contracts of 0.01 BTC (0.4 BTC)", or "0.4 BTC": for limits, which are set in the exchange's unit. */
    public String limitText(String quantity) {
        return quantity + " " + label()
                + (isCoins() ? "" : " (" + coins(new BigDecimal(quantity)).toPlainString() + " " + coin() + ")");
    }
}
