package io.lockstep.codecs;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rounds amounts for reading. Exports, and messages about differences of the ledger, stay exact. */
public final class DisplayAmounts {
    private static final BigDecimal CENT = new BigDecimal("0.01");
    private static final String CASH = "[A-Z]*USD[A-Z0-9]*|EUR";
    private static final Pattern LOGGED = Pattern.compile(
            "(?<label>(?:cost|realised|fees) )?(?<sign>[+-]?)(?<![\\w.\"])(?<number>\\d+\\.\\d{8})(?![\\d\"])(?<asset> (?:"
                    + CASH + ")\\b)?");

    private DisplayAmounts() {}

    /** To the cent, or to two significant digits below a cent, so that it does not read as 0. */
    public static BigDecimal rounded(BigDecimal money) {
        return money.abs().compareTo(CENT) >= 0
                ? money.setScale(2, RoundingMode.HALF_UP)
                : money.round(new MathContext(2)).stripTrailingZeros();
    }

    /** {@link #rounded}, with a comma between thousands. */
    public static String grouped(BigDecimal money) {
        final BigDecimal shown = rounded(money);
        return String.format(Locale.ROOT, "%,." + Math.max(0, shown.scale()) + "f", shown);
    }

    /** Without the asset's name. A hundredth of a coin such as BTC is too much to hide, so only cash is rounded. */
    public static String of(BigDecimal amount, String asset) {
        return (asset.matches(CASH) ? rounded(amount) : amount.stripTrailingZeros()).toPlainString();
    }

    /** Rounds the amounts that the text of a log entry has with eight decimals. */
    public static String inLogEntry(String text) {
        return LOGGED.matcher(text).replaceAll(found -> {
            final BigDecimal number = new BigDecimal(found.group("number"));
            final boolean isCash =
                    found.group("asset") != null || (found.group("label") != null && text.contains("USDT"));
            return Matcher.quoteReplacement(found.group()
                    .replace(
                            found.group("number"),
                            (isCash ? rounded(number) : number.stripTrailingZeros()).toPlainString()));
        });
    }
}
