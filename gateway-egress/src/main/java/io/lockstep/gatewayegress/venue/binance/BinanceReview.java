package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** How an account is set at Binance. */
final class BinanceReview implements AccountReview {
    static final String KEY_PATH = "/sapi/v1/account/apiRestrictions";

    private static final int NOT_PERMITTED = -2015;

    private final BinanceDialect dialect;
    private final BinanceQueries queries;
    private final boolean hasWalletApi;

    BinanceReview(BinanceDialect dialect, BinanceQueries queries, boolean hasWalletApi) {
        this.hasWalletApi = hasWalletApi;
        this.dialect = dialect;
        this.queries = queries;
    }

    private boolean isSpot() {
        return dialect == BinanceDialect.SPOT;
    }

    @Override
    public void rights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
        queries.rest(
                nowNs,
                isSpot() ? "/api/v3/account" : "/fapi/v2/account",
                isSpot() ? 20 : 5,
                new LinkedHashMap<>(),
                isSpot() ? BinanceFields.SPOT_ACCOUNT : BinanceFields.USDM_ACCOUNT,
                then,
                documents -> {
                    final FlatJson account = FlatJson.only(documents);
                    return new Rights(false, account.flag("canTrade"), account.flag("canWithdraw"), false);
                });
    }

    @Override
    public void keyRights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
        if (hasWalletApi) {
            queries.rest(
                    nowNs,
                    KEY_PATH,
                    1,
                    new LinkedHashMap<>(),
                    null,
                    then,
                    documents -> readKey(FlatJson.only(documents), true));
        } else {
            queries.testOrder(answer -> onTestOrder(nowNs, answer, then));
        }
    }

    @Override
    public void delistings(Consumer<VenueAnswer<Boolean>> then) {
        if (hasWalletApi) {
            queries.delistings(then);
        } else {
            AccountReview.super.delistings(then);
        }
    }

    /** Other hosts do not report a key's permissions. A deleted key gets the same code, but cannot read the balances either. */
    private void onTestOrder(long nowNs, VenueAnswer<Boolean> answer, Consumer<VenueAnswer<Rights>> then) {
        if (answer instanceof VenueAnswer.Unknown<Boolean>(var why)) {
            then.accept(new VenueAnswer.Unknown<>(why));
            return;
        }
        final boolean isDenied = answer instanceof VenueAnswer.Refused<?> refused && refused.code() == NOT_PERMITTED;
        queries.balances(nowNs, VenueAnswer.map(_ -> new Rights(false, !isDenied, false, false), then));
    }

    /** The expiry concerns only the permission to trade spot. */
    static Rights readKey(FlatJson json, boolean isSpot) throws IOException {
        final String field = "tradingAuthorityExpirationTime";
        final long expiryMs = isSpot && json.has(field) ? json.number(field) : 0;
        return new Rights(
                true,
                json.flag(isSpot ? "enableSpotAndMarginTrading" : "enableFutures"),
                json.flag("enableWithdrawals"),
                json.flag("ipRestrict"),
                expiryMs > 0 ? Instant.ofEpochMilli(expiryMs) : null);
    }

    @Override
    public void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("symbol", shard.symbol());
        final Map<String, String> again = new LinkedHashMap<>(params);
        final String path = isSpot() ? "/api/v3/account/commission" : "/fapi/v1/commissionRate";
        queries.rest(
                nowNs,
                path,
                20,
                params,
                BinanceFields.COMMISSION,
                (VenueAnswer<Terms> fees) -> {
                    if (isSpot() || !(fees instanceof VenueAnswer.Ok<Terms>(var known))) {
                        then.accept(fees);
                    } else {
                        margin(nowNs, again, known, then);
                    }
                },
                documents -> {
                    final FlatJson rates = FlatJson.only(documents);
                    return isSpot()
                            ? new Terms(
                                    rates.text("standardCommission.maker"),
                                    rates.text("standardCommission.taker"),
                                    "",
                                    "")
                            : new Terms(rates.text("makerCommissionRate"), rates.text("takerCommissionRate"), "", "");
                });
    }

    private void margin(long nowNs, Map<String, String> params, Terms fees, Consumer<VenueAnswer<Terms>> then) {
        queries.rest(nowNs, "/fapi/v2/positionRisk", 5, params, BinanceFields.POSITION, then, documents -> {
            final FlatJson position = documents.getFirst();
            return new Terms(
                    fees.makerFee(),
                    fees.takerFee(),
                    position.text("marginType").toLowerCase(Locale.ROOT),
                    position.text("leverage").equals("0") ? "" : position.text("leverage"));
        });
    }
}
