package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.binance.ExchangeInfo;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Binance's part of the account check. */
final class BinanceInspector implements AccountInspector {
    /** A key is sent to the spot host only if the account is at Binance itself, never from a replacement of this host. */
    private static final String USDM_HOST = "fapi.binance.com";

    private static final String UNKNOWN_SYMBOL = "-1121";

    /** The asset in which Credits Trading Mode books profit, funding and fees. */
    private static final String CREDITS = "BNFCR";

    private final Client client;
    private final Venue venue;

    BinanceInspector(Client client) {
        this.client = client;
        venue = Venue.valueOf(client.venue().name());
    }

    @Override
    public List<FeedInstrument> rules(List<InstrumentKey> wanted) throws IOException {
        if (venue == Venue.BINANCE_USDM) {
            return rules("/fapi/v1/exchangeInfo", wanted);
        }
        final List<FeedInstrument> found = new ArrayList<>();
        for (final InstrumentKey key : wanted) {
            try {
                found.addAll(rules("/api/v3/exchangeInfo?symbol=" + key.symbol(), List.of(key)));
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains(UNKNOWN_SYMBOL)) {
                    throw e;
                }
            }
        }
        return found;
    }

    private List<FeedInstrument> rules(String path, List<InstrumentKey> wanted) throws IOException {
        final byte[] body = client.get(client.host(), path, Map.of()).getBytes(StandardCharsets.UTF_8);
        return ExchangeInfo.parse(venue, body, body.length, wanted);
    }

    @Override
    public String lastPrice(String symbol) throws IOException {
        final String path = venue == Venue.BINANCE_SPOT ? "/api/v3/ticker/price" : "/fapi/v2/ticker/price";
        return FlatJson.only(FlatJson.parse(client.get(client.host(), path + "?symbol=" + symbol, Map.of())))
                .text("price");
    }

    /** Only the spot host serves this request, for USD-M keys too, and testnets do not. */
    @Override
    public AccountReview.Rights keyRights() throws IOException {

        final URI host =
                USDM_HOST.equals(client.host().getHost()) ? client.host(BinanceVenueAdapter.SPOT_HOSTS) : client.host();
        return BinanceReview.readKey(getSigned(host, BinanceReview.KEY_PATH, Map.of()), venue == Venue.BINANCE_SPOT);
    }

    @Override
    public AccountLimits limits(String symbol) throws IOException {
        return venue == Venue.BINANCE_SPOT
                ? readLimits(getSigned(client.host(), "/api/v3/myFilters", Map.of("symbol", symbol)))
                : AccountInspector.super.limits(symbol);
    }

    static AccountLimits readLimits(FlatJson json) throws IOException {
        final Map<String, BigDecimal> maxPerOrder = new HashMap<>();
        for (final String p : json.list("assetFilters", (_, prefix) -> prefix)) {
            if (json.text(p + "filterType").equals("MAX_ASSET")) {
                maxPerOrder.put(json.text(p + "asset"), VenueNumbers.decimal(json.text(p + "limit")));
            }
        }
        long maxOpenOrders = 0;
        for (final String p : json.list("exchangeFilters", (_, prefix) -> prefix)) {
            if (json.text(p + "filterType").equals("EXCHANGE_MAX_NUM_ORDERS")) {
                maxOpenOrders = json.number(p + "maxNumOrders");
            }
        }
        return new AccountLimits(maxPerOrder, maxOpenOrders);
    }

    private FlatJson getSigned(URI host, String path, Map<String, String> query) throws IOException {
        final VenueKey key = client.key();
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("timestamp", Long.toString(client.venueTimeMs()));
        params.putAll(query);
        if (key.signer().isSigning()) {
            params.put("signature", key.signer().sign(RequestText.query(params)));
        }
        return FlatJson.only(FlatJson.parse(
                client.get(host, path + "?" + RequestText.query(params), Map.of("X-MBX-APIKEY", key.apiKey()))));
    }

    /** Binance has no request for Credits Trading Mode, so the balances are the only evidence. */
    @Override
    public List<Finding> checkBalances(List<VenueBalance> balances) {
        return balances.stream()
                .filter(balance ->
                        venue == Venue.BINANCE_USDM && balance.asset().equals(CREDITS))
                .filter(balance -> balance.walletUnits() != 0 || balance.availableUnits() != 0)
                .map(balance -> creditsMode(balance.walletUnits() != 0))
                .toList();
    }

    private static Finding creditsMode(boolean isCertain) {
        return new Finding(
                isCertain,
                "the account " + (isCertain ? "is" : "may be")
                        + " in Credits Trading Mode, which books profit, funding and fees in BNFCR. The cell books them in"
                        + " the margin asset, and would halt after the first closed position. Use an account without this mode");
    }
}
