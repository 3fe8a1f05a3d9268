package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reads and sets the leverage of an OKX derivative, which has one for each {@link MarginModes margin mode}.
 * A tier is chosen by the number of contracts, and its rate applies to the whole position.
 */
final class OkxMargin {
    private record Tier(long maxLots, long maintenancePpm) {}

    private OkxMargin() {}

    static void query(
            OkxQueries queries,
            OkxDialect dialect,
            LongSupplier clockNs,
            VenueShard shard,
            Consumer<VenueAnswer<VenueMargin>> then) {
        if (!queries.modes().hasReadPositions()) {
            queries.positions(
                    clockNs.getAsLong(), VenueAnswer.onOk(_ -> query(queries, dialect, clockNs, shard, then), then));
            return;
        }
        final boolean isIsolated = queries.modes().isIsolated(shard.symbol());
        final String mode = MarginModes.name(isIsolated);
        final Consumer<Integer> queryTiers = leverage -> queries.publicData(
                clockNs.getAsLong(),
                "position-tiers",
                new TreeMap<>(Map.of("instType", dialect.name(), "tdMode", mode, "instFamily", family(shard))),
                then,
                body -> new VenueMargin(isIsolated, leverage, true, brackets(body, shard)));
        queries.review(
                clockNs.getAsLong(),
                "leverage-info",
                new TreeMap<>(Map.of("instId", shard.symbol(), "mgnMode", mode)),
                VenueAnswer.onOk(queryTiers, then),
                body -> leverage(body, shard));
    }

    /** An instrument's id is its family followed by SWAP or the delivery date. */
    private static String family(VenueShard shard) {
        return shard.symbol().replaceFirst("-[^-]*$", "");
    }

    /** In hedge mode there is a row for each side. */
    static int leverage(FlatJson body, VenueShard shard) throws IOException {
        final String side = shard.positionSide().name().toLowerCase(Locale.ROOT);
        for (int i = 0; i < body.size("data"); i++) {
            final String posSide = body.text("data." + i + ".posSide");
            if (shard.positionSide() == PositionSide.NET || posSide.equals(side) || posSide.equals("net")) {
                return VenueMargin.leverage(body.text("data." + i + ".lever"));
            }
        }
        throw new IOException("OKX's response has no leverage for " + shard.symbol());
    }

    static List<VenueMargin.Bracket> brackets(FlatJson body, VenueShard shard) throws IOException {
        final List<Tier> tiers = body.list(
                "data",
                (json, prefix) -> new Tier(
                        VenueMargin.number(json.text(prefix + "maxSz"), shard.quantityExponent(), RoundingMode.DOWN),
                        VenueMargin.ratePpm(json.text(prefix + "mmr"))));
        tiers.sort(Comparator.comparingLong(Tier::maxLots));
        final List<VenueMargin.Bracket> brackets = new ArrayList<>();
        long floorLots = 0;
        for (Tier tier : tiers) {
            brackets.add(new VenueMargin.Bracket(floorLots, tier.maintenancePpm, 0));
            floorLots = tier.maxLots + 1;
        }
        return VenueMargin.checked(brackets);
    }

    static void set(
            OkxQueries queries,
            OkxRest rest,
            VenueShard shard,
            MarginChange change,
            Consumer<VenueAnswer<Boolean>> then) {
        final Consumer<Boolean> onSet = _ -> {
            queries.modes().use(shard.symbol(), change.isIsolated());
            then.accept(new VenueAnswer.Ok<>(true));
        };
        final Runnable set =
                () -> rest.set("/api/v5/account/set-leverage", body(shard, change), VenueAnswer.onOk(onSet, then));
        if (!change.changesMode()) {
            set.run();
            return;
        }

        final long skippedBefore = rest.skipping().count();
        // Orders first: one that fills between the two queries is then among the positions.
        final Consumer<List<VenueOrder>> onOrders = orders -> {
            final Consumer<List<VenuePosition>> onPositions = _ -> {
                if (orders.isEmpty()
                        && rest.skipping().count() == skippedBefore
                        && !queries.modes().hasPosition(shard.symbol(), !change.isIsolated())) {
                    set.run();
                } else {
                    then.accept(new VenueAnswer.Ok<>(false));
                }
            };
            queries.positions(rest.nowNs(), VenueAnswer.onOk(onPositions, then));
        };
        queries.openOrders(rest.nowNs(), shard, VenueAnswer.onOk(onOrders, then));
    }

    private static String body(VenueShard shard, MarginChange change) {
        final Map<String, String> args = new TreeMap<>(
                Map.of("lever", Integer.toString(change.leverage()), "mgnMode", MarginModes.name(change.isIsolated())));
        if (change.isIsolated() && shard.positionSide() != PositionSide.NET) {
            args.put("posSide", shard.positionSide().name().toLowerCase(Locale.ROOT));
        }
        final StringBuilder json = new StringBuilder("{\"instId\":\"" + shard.symbol() + "\"");
        OkxDialect.appendArguments(json, args);
        return json.append('}').toString();
    }
}
