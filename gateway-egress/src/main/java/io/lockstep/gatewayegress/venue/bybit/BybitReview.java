package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the API key's permissions, and the account's mode and fees. */
record BybitReview(BybitDialect dialect, BybitSession session) implements AccountReview {
    private static final int CLASSIC_ACCOUNT = 1;

    @Override
    public void rights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
        session.get("user/query-api", "", this::readRights, then);
    }

    private Rights readRights(FlatJson body) throws IOException {
        final boolean mayWrite = body.number("result.readOnly") == 0;
        final boolean mayTrade = dialect == BybitDialect.SPOT
                ? contains(body, "permissions.Spot", "SpotTrade")
                : contains(body, "permissions.ContractTrade", "Order")
                        || contains(body, "permissions.Derivatives", "DerivativesTrade");
        return new Rights(
                true,
                mayWrite && mayTrade,
                mayWrite && contains(body, "permissions.Wallet", "Withdraw"),
                body.size("result.ips") > 0 && !contains(body, "ips", "*"),
                expiry(body.optional("result.expiredAt")));
    }

    /** A key that does not expire has the start of 1970. */
    private static @Nullable Instant expiry(String text) throws IOException {
        try {
            return text.isEmpty() || !Instant.parse(text).isAfter(Instant.EPOCH) ? null : Instant.parse(text);
        } catch (DateTimeException e) {
            throw new IOException("invalid expiredAt " + text, e);
        }
    }

    private static boolean contains(FlatJson body, String list, String value) {
        return IntStream.range(0, body.size("result." + list))
                .anyMatch(i -> body.optional("result." + list + "." + i).equals(value));
    }

    @Override
    public void modeProblem(long nowNs, Consumer<VenueAnswer<String>> then) {
        session.get("account/info", "", this::readProblem, then);
    }

    private String readProblem(FlatJson body) throws IOException {
        if (body.number("result.unifiedMarginStatus") == CLASSIC_ACCOUNT) {
            return "the account is a classic account. Upgrade it to a Unified Trading Account";
        }
        return dialect == BybitDialect.LINEAR && body.text("result.marginMode").equals("PORTFOLIO_MARGIN")
                ? "the account uses portfolio margin, which the engine cannot model. Set it to cross or isolated margin"
                : "";
    }

    @Override
    public void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then) {
        if (shard.isSpot()) {
            fees(shard, "", "", then);
        } else {
            BybitMargin.query(
                    session,
                    shard,
                    VenueAnswer.onOk(
                            margin -> fees(
                                    shard,
                                    margin.isIsolated() ? "isolated" : "cross",
                                    margin.isLeverageKnown() ? Integer.toString(margin.leverage()) : "",
                                    then),
                            then));
        }
    }

    private void fees(VenueShard shard, String marginMode, String leverage, Consumer<VenueAnswer<Terms>> then) {
        session.get(
                "account/fee-rate",
                dialect.about(shard),
                body -> new Terms(
                        body.text("result.list.0.makerFeeRate"),
                        body.text("result.list.0.takerFeeRate"),
                        marginMode,
                        leverage),
                then);
    }
}
