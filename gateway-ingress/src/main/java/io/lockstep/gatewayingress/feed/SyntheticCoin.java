package io.lockstep.gatewayingress.feed;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A further coin of the synthetic market that has its own start price and rules, written {@code SYMBOL@PRICE/TICK/STEP/MAX_QUANTITY}.
 * Tests use it for extreme instruments. A coin without the suffix is like ETH.
 */
public record SyntheticCoin(BigDecimal price, BigDecimal tick, BigDecimal step, BigDecimal maxQuantity) {
    private static final String NUMBER = "((?=[0-9.]*[1-9])[0-9]{1,11}(?:\\.[0-9]{1,8})?)";
    private static final Pattern ENTRY =
            Pattern.compile("[A-Z0-9]{1,8}USDT(?:@%1$s/%1$s/%1$s/%1$s)?".formatted(NUMBER));

    static boolean isValid(String entry) {
        return ENTRY.matcher(entry).matches();
    }

    public static String symbol(String entry) {
        return entry.split("@", 2)[0];
    }

    /** Empty for a bare symbol. */
    public static Optional<SyntheticCoin> of(String entry) {
        final Matcher parts = ENTRY.matcher(entry);
        return parts.matches() && parts.group(1) != null
                ? Optional.of(new SyntheticCoin(
                        new BigDecimal(parts.group(1)),
                        new BigDecimal(parts.group(2)),
                        new BigDecimal(parts.group(3)),
                        new BigDecimal(parts.group(4))))
                : Optional.empty();
    }
}
