package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Reads the account's margin mode, and the leverage and risk limits of a perpetual. */
final class BybitMargin {
    private static final int UNIT_EXPONENT = -8;

    private record Tier(long capUnits, long maintenancePpm, long deductionUnits) {}

    private BybitMargin() {}

    static void query(BybitSession session, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        final String query = BybitDialect.LINEAR.about(shard);
        final Consumer<Boolean> onMode = isIsolated -> {
            final Consumer<Integer> onLeverage = leverage -> session.get(
                    "market/risk-limit",
                    query,
                    body -> new VenueMargin(isIsolated, leverage, false, brackets(body)),
                    then);
            session.get("position/list", query, body -> leverage(body, shard), VenueAnswer.onOk(onLeverage, then));
        };
        session.get(
                "account/info",
                "",
                body -> body.text("result.marginMode").equals("ISOLATED_MARGIN"),
                VenueAnswer.onOk(onMode, then));
    }

    /** In hedge mode there is a row for each side. */
    private static int leverage(FlatJson body, VenueShard shard) throws IOException {
        final boolean isSecond =
                body.optional("result.list.1.positionIdx").equals(Integer.toString(BybitDialect.positionIndex(shard)));
        return VenueMargin.leverage(body.text("result.list." + (isSecond ? 1 : 0) + ".leverage"));
    }

    static List<VenueMargin.Bracket> brackets(FlatJson body) throws IOException {
        final List<Tier> tiers = body.list("result.list", BybitMargin::tier);
        tiers.sort(Comparator.comparingLong(Tier::capUnits));
        final List<VenueMargin.Bracket> brackets = new ArrayList<>();
        long floorUnits = 0;
        for (final Tier tier : tiers) {
            brackets.add(new VenueMargin.Bracket(floorUnits, tier.maintenancePpm, tier.deductionUnits));
            floorUnits = tier.capUnits;
        }
        return VenueMargin.checked(brackets);
    }

    /** The documentation calls the margins rates, but shows percentages. The initial margin times the leverage is 1 or 100. */
    private static Tier tier(FlatJson json, String p) throws IOException {
        final BigDecimal whole =
                BybitDialect.amount(json, p + "initialMargin").multiply(BybitDialect.amount(json, p + "maxLeverage"));
        final BigDecimal rate = VenueNumbers.decimal(json.text(p + "maintenanceMargin"))
                .movePointLeft(whole.compareTo(BigDecimal.TEN) > 0 ? 2 : 0);
        return new Tier(
                VenueMargin.number(json.text(p + "riskLimitValue"), UNIT_EXPONENT, RoundingMode.DOWN),
                VenueMargin.ratePpm(rate.toPlainString()),
                VenueMargin.number(
                        BybitDialect.amount(json, p + "mmDeduction").toPlainString(),
                        UNIT_EXPONENT,
                        RoundingMode.DOWN));
    }

    /** The mode applies to the whole account, so it is not changed under any open position. */
    static void set(BybitSession session, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        if (!change.changesMode()) {
            setLeverage(session, shard, change, then);
            return;
        }
        final String body = "{\"setMarginMode\":\"" + (change.isIsolated() ? "ISOLATED" : "REGULAR") + "_MARGIN\"}";
        final long skippedBefore = session.skipping().count();
        final Consumer<List<VenuePosition>> onPositions = positions -> {
            if (positions.isEmpty() && session.skipping().count() == skippedBefore) {
                session.set(
                        "account/set-margin-mode",
                        body,
                        VenueAnswer.onOk(_ -> setLeverage(session, shard, change, then), then));
            } else {
                then.accept(new VenueAnswer.Ok<>(false));
            }
        };
        session.positions(session.nowNs(), VenueAnswer.onOk(onPositions, then));
    }

    /** Bybit rejects an unchanged leverage. */
    private static void setLeverage(
            BybitSession session, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        if (change.leverage() == change.current().leverage()) {
            then.accept(new VenueAnswer.Ok<>(true));
            return;
        }
        session.set(
                "position/set-leverage",
                "{\"category\":\"linear\",\"symbol\":\"%s\",\"buyLeverage\":\"%s\",\"sellLeverage\":\"%s\"}"
                        .formatted(shard.symbol(), change.leverage(), change.leverage()),
                then);
    }
}
