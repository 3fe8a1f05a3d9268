package io.lockstep.venue;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Transfers;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A deposit or withdrawal as a query string: {@code amount=500&asset=USDT}, and optionally {@code account} (the API key, by
 * default {@code paper}), {@code market} ({@code spot} or {@code usdm}) and {@code silent=true}.
 *
 * @param amount negative for a withdrawal
 */
record TransferRequest(String account, Market market, String asset, BigDecimal amount, boolean isSilent) {
    static final String DEFAULT_ACCOUNT = "paper";

    private static final List<String> NAMES = List.of("amount", "asset", "account", "market", "silent");

    /** @throws IllegalArgumentException if a parameter is missing, unknown, repeated or invalid */
    static TransferRequest parse(@Nullable String rawQuery, boolean isWithdrawal) {
        final Map<String, String> values = new HashMap<>();
        for (final String part : rawQuery == null ? new String[0] : rawQuery.split("&", -1)) {
            final String[] pair = part.split("=", 2);
            if (pair.length < 2
                    || !NAMES.contains(pair[0])
                    || values.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8)) != null) {
                throw new IllegalArgumentException(
                        "\"" + part + "\" must be NAME=VALUE, with each of " + NAMES + " at most once");
            }
        }
        final BigDecimal amount = Transfers.amount(values.getOrDefault("amount", ""));
        return new TransferRequest(
                values.getOrDefault("account", DEFAULT_ACCOUNT),
                choice(values, "market", "spot", "usdm") ? Market.USDM : Market.SPOT,
                values.getOrDefault("asset", ""),
                isWithdrawal ? amount.negate() : amount,
                choice(values, "silent", "false", "true"));
    }

    /** @return whether the parameter has the other value */
    private static boolean choice(Map<String, String> values, String name, String standard, String other) {
        final String value = values.getOrDefault(name, standard);
        if (!value.equalsIgnoreCase(standard) && !value.equalsIgnoreCase(other)) {
            throw new IllegalArgumentException(
                    name + " must be " + standard + " or " + other + ", but is \"" + value + '"');
        }
        return value.equalsIgnoreCase(other);
    }

    /** To be called on the venue's thread. */
    Json.Body carryOut(PaperVenue venue) {
        final BigInteger balance = venue.accounts().transfers().transfer(account, market, asset, amount, !isSilent);
        return Json.object(json -> {
            json.writeStringField("account", account);
            json.writeStringField("market", market.name());
            json.writeStringField("asset", asset);
            json.writeStringField("amount", amount.toPlainString());
            json.writeStringField("balance", Decimals.money(balance));
        });
    }
}
