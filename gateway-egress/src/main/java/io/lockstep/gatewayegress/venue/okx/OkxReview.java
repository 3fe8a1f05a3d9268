package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Reads an OKX account's permissions, mode and fees. */
final class OkxReview implements AccountReview {
    /** The {@code acctLv} of Spot mode, which has no derivatives. */
    private static final int SPOT_MODE = 1;

    private static final int PORTFOLIO_MARGIN = 4;
    private static final String FIRST = "data.0.";

    private final OkxDialect dialect;
    private final OkxQueries queries;

    OkxReview(OkxDialect dialect, OkxQueries queries) {
        this.dialect = dialect;
        this.queries = queries;
    }

    @Override
    public void rights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
        queries.review(nowNs, "config", Map.of(), then, body -> {
            final List<String> rights = List.of(body.text("data.0.perm").split(","));
            return new Rights(
                    true,
                    rights.contains("trade"),
                    rights.contains("withdraw"),
                    !optional(body, "ip").isEmpty());
        });
    }

    @Override
    public void modeProblem(long nowNs, Consumer<VenueAnswer<String>> then) {
        queries.review(
                nowNs,
                "config",
                Map.of(),
                then,
                body -> dialect == OkxDialect.SPOT ? "" : derivativesProblem(body.number(FIRST + "acctLv")));
    }

    private String derivativesProblem(long level) {
        final String remedy = ". Set it to Futures mode or multi-currency margin";
        if (level == SPOT_MODE) {
            return "the account is in Spot mode, which rejects every order on OKX_" + dialect + " (51010)" + remedy;
        }
        return level == PORTFOLIO_MARGIN
                ? "the account uses portfolio margin, which has no reduce-only orders, so a stop could open a position"
                        + remedy
                : "";
    }

    /** An instrument as this account sees it. */
    private record Listed(String feeGroup, String family, List<String> quoteCurrencies) {
        static Listed read(FlatJson body) throws IOException {
            if (!body.has(FIRST + "instId")) {
                throw new IOException("the instrument is not available to this account");
            }
            final List<String> currencies = new ArrayList<>();
            while (body.has(FIRST + "tradeQuoteCcyList." + currencies.size())) {
                currencies.add(body.text(FIRST + "tradeQuoteCcyList." + currencies.size()));
            }
            return new Listed(optional(body, "groupId"), optional(body, "instFamily"), currencies);
        }
    }

    @Override
    public void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then) {
        final Consumer<VenueAnswer<Listed>> onListed = answer -> {
            switch (answer) {
                case VenueAnswer.Ok<Listed>(var listed) -> fees(nowNs, shard, listed, then);
                case VenueAnswer.Refused<Listed>(var code, var message) ->
                    then.accept(new VenueAnswer.Refused<>(code, message));
                case VenueAnswer.Unknown<Listed>(var why) -> then.accept(new VenueAnswer.Unknown<>(why));
            }
        };
        queries.review(nowNs, "instruments", params("instId", shard.symbol()), onListed, Listed::read);
    }

    /** Without the instrument or its family, OKX returns base rates that ignore incentive programmes. */
    private void fees(long nowNs, VenueShard shard, Listed listed, Consumer<VenueAnswer<Terms>> then) {
        final boolean isSpot = dialect == OkxDialect.SPOT;
        queries.review(
                nowNs,
                "trade-fee",
                isSpot ? params("instId", shard.symbol()) : params("instFamily", listed.family),
                then,
                body -> new Terms(
                        fee(body, listed.feeGroup, "maker"),
                        fee(body, listed.feeGroup, "taker"),
                        isSpot ? "" : "cross",
                        "",
                        isSpot ? listed.quoteCurrencies : List.of()));
    }

    private Map<String, String> params(String name, String value) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("instType", dialect.name());
        params.put(name, value);
        return params;
    }

    /** The rate of a fee group, positive if it is paid. OKX writes a commission with a minus sign. */
    static String fee(FlatJson body, String groupId, String name) throws IOException {
        for (int i = 0; body.has(FIRST + "feeGroup." + i + ".groupId"); i++) {
            final String group = FIRST + "feeGroup." + i + ".";
            if (body.text(group + "groupId").equals(groupId)) {
                final String rate = body.text(group + name);
                return rate.startsWith("-") ? rate.substring(1) : rate.matches("[0.]*") ? rate : "-" + rate;
            }
        }
        return "unknown";
    }

    private static String optional(FlatJson body, String name) {
        return Objects.requireNonNullElse(body.find(FIRST + name), "");
    }
}
