package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.SyntheticCoin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Bodies of exchangeInfo with the two symbols that everybody has, BTCUSDT and ETHUSDT: the rules of the synthetic
 * market, and of a recording that came without any.
 */
public final class BuiltInExchangeInfo {
    /** What both bodies list. */
    public static final Set<String> SYMBOLS = Collections.unmodifiableSet(new TreeSet<>(List.of("BTCUSDT", "ETHUSDT")));

    private BuiltInExchangeInfo() {}

    /** The venue's body, in the venue's shape. */
    public static byte[] body(Venue venue) {
        return switch (venue) {
            case BINANCE_SPOT -> resource("exchange-info-spot.json");
            case BINANCE_USDM -> resource("exchange-info-usdm.json");
            default -> throw new IllegalArgumentException("there are no built-in trading rules for " + venue);
        };
    }

    /** The body with further USDT symbols, which have the rules of its last one, ETHUSDT, unless they state their own. */
    public static byte[] body(Venue venue, List<String> extra) {
        final String body = new String(body(venue), StandardCharsets.UTF_8);
        final int end = body.lastIndexOf(']');
        final String last = body.substring(body.lastIndexOf('{', body.indexOf("ETHUSDT")), end);
        final StringBuilder text = new StringBuilder(body.substring(0, end));
        for (final String entry : extra) {
            final String named =
                    last.replace("\"ETH", '"' + SyntheticCoin.symbol(entry).replaceFirst("USDT$", ""));
            text.append(',')
                    .append(SyntheticCoin.of(entry)
                            .map(coin -> withRules(named, coin))
                            .orElse(named));
        }
        return text.append(body, end, body.length()).toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String withRules(String entry, SyntheticCoin coin) {
        return entry.replaceAll("(?<=\"tickSize\": \")[0-9.]+", coin.tick().toPlainString())
                .replaceAll("(?<=\"(stepSize|minQty)\": \")[0-9.]+", coin.step().toPlainString())
                .replaceAll("(?<=\"maxQty\": \")[0-9.]+", coin.maxQuantity().toPlainString())
                .replaceAll(
                        "(?<=\"pricePrecision\": )[0-9]+",
                        Integer.toString(coin.tick().scale()))
                .replaceAll(
                        "(?<=\"quantityPrecision\": )[0-9]+",
                        Integer.toString(coin.step().scale()));
    }

    private static byte[] resource(String name) {
        try (InputStream in = BuiltInExchangeInfo.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the resource " + name + " is missing");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
