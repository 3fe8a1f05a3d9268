package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reads leverage, margin mode and brackets of a USD-M symbol. */
final class BinanceMargin {
    private static final int UNIT_EXPONENT = -8;

    record Settings(boolean isIsolated, int leverage) {}

    private BinanceMargin() {}

    static void query(
            BinanceQueries queries, LongSupplier clockNs, String symbol, Consumer<VenueAnswer<VenueMargin>> then) {
        final Consumer<Settings> queryBrackets = settings -> queries.rest(
                clockNs.getAsLong(),
                "/fapi/v1/leverageBracket",
                1,
                new LinkedHashMap<>(Map.of("symbol", symbol)),
                BinanceFields.BRACKETS,
                then,
                documents ->
                        new VenueMargin(settings.isIsolated, settings.leverage, false, brackets(documents, symbol)));
        queries.rest(
                clockNs.getAsLong(),
                "/fapi/v1/symbolConfig",
                5,
                new LinkedHashMap<>(Map.of("symbol", symbol)),
                BinanceFields.SYMBOL_CONFIG,
                VenueAnswer.onOk(queryBrackets, then),
                documents -> settings(documents, symbol));
    }

    static Settings settings(List<FlatJson> documents, String symbol) throws IOException {
        final FlatJson config = of(documents, symbol);
        final String type = config.text("marginType");
        if (!type.equals("ISOLATED") && !type.equals("CROSSED")) {
            throw new IOException("unknown margin type " + type);
        }
        return new Settings(type.equals("ISOLATED"), VenueMargin.leverage(config.text("leverage")));
    }

    static List<VenueMargin.Bracket> brackets(List<FlatJson> documents, String symbol) throws IOException {
        final FlatJson json = of(documents, symbol);
        final List<VenueMargin.Bracket> brackets = new ArrayList<>();
        for (int i = 0; i < json.size("brackets"); i++) {
            final String prefix = "brackets." + i + ".";
            brackets.add(new VenueMargin.Bracket(
                    VenueMargin.number(json.text(prefix + "notionalFloor"), UNIT_EXPONENT, RoundingMode.DOWN),
                    VenueMargin.ratePpm(json.text(prefix + "maintMarginRatio")),
                    VenueMargin.number(json.text(prefix + "cum"), UNIT_EXPONENT, RoundingMode.DOWN)));
        }
        return VenueMargin.checked(brackets);
    }

    private static FlatJson of(List<FlatJson> documents, String symbol) throws IOException {
        for (FlatJson document : documents) {
            if (symbol.equals(document.find("symbol"))) {
                return document;
            }
        }
        throw new IOException("Binance's margin terms have no entry for " + symbol);
    }
}
