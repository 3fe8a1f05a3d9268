package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.StandIns;
import io.lockstep.gatewayingress.feed.protocol.Decimals;
import io.lockstep.gatewayingress.feed.protocol.FeedLimits;
import io.lockstep.gatewayingress.feed.protocol.RuleFields;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One instrument's entry, as it is written there; {@link #toInstrument} makes sense of it.
 *
 * <p>Quantities of derivatives count contracts, on the wire and in our lots; what a contract stands for is ctVal times
 * ctMult of the base asset, of the quote asset where inverse. It says nothing of fees and of a smallest notional. Not used
 * are the limits in dollars (maxLmtAmt, and maxMktSz on spot): the venue rejects larger orders.
 */
final class SymbolRules {
    private static final Set<String> CLOSED_STATES =
            Set.of("suspend", "preopen", "test", "rebase", "settling", "expired", "post_only");

    private static final int UNITS_EXPONENT = -8;

    private final RuleFields fields;

    /** @param entry its fields that are texts */
    SymbolRules(Map<String, String> entry) {
        fields = new RuleFields(entry.getOrDefault("instId", ""), entry);
    }

    FeedInstrument toInstrument(InstrumentKey key) throws RulesException {
        if (!fields.text("instType").equals(Dialect.instType(key.venue()))) {
            throw fields.failure("is " + fields.text("instType") + ", not of " + key.venue());
        }
        final InstrumentKind kind = kind(key);
        final String quoteAsset = key.quoteAsset().isEmpty() ? asset(kind, false) : key.quoteAsset();
        final int priceExponent = fields.exponent("tickSz");
        final int quantityExponent = fields.exponent("lotSz");
        return new FeedInstrument(
                key.instrumentId(),
                key.venue(),
                kind,
                key.symbol(),
                asset(kind, true),
                quoteAsset,
                priceExponent,
                quantityExponent,
                fields.positive("tickSz", priceExponent),
                fields.positive("lotSz", quantityExponent),
                fields.positive("minSz", quantityExponent),
                maxLots(quantityExponent),
                0,
                terms(kind, quoteAsset),
                filters(kind, quantityExponent));
    }

    private FeedFilters filters(InstrumentKind kind, int exponent) throws RulesException {
        final long marketLots = kind == InstrumentKind.SPOT ? 0 : fields.bound("maxMktSz", exponent);
        return marketLots >= maxLots(exponent)
                ? FeedFilters.NONE
                : new FeedFilters(
                        0,
                        0,
                        new FeedFilters.MarketOrders(0, marketLots, 0, true, false),
                        FeedFilters.NONE.sideBands(),
                        FeedFilters.NONE.caps());
    }

    private InstrumentKind kind(InstrumentKey key) throws RulesException {
        return switch (key.venue()) {
            case OKX_SPOT -> InstrumentKind.SPOT;
            case OKX_SWAP -> isInverse() ? InstrumentKind.INVERSE_PERPETUAL : InstrumentKind.LINEAR_PERPETUAL;
            default -> isInverse() ? InstrumentKind.INVERSE_FUTURE : InstrumentKind.LINEAR_FUTURE;
        };
    }

    private boolean isInverse() throws RulesException {
        return switch (fields.text("ctType")) {
            case "inverse" -> true;
            case "linear" -> false;
            default -> throw fields.failure("is neither linear nor inverse: " + fields.text("ctType"));
        };
    }

    /** Derivatives name their underlying, base and quote with a hyphen between. */
    private String asset(InstrumentKind kind, boolean isBase) throws RulesException {
        if (kind == InstrumentKind.SPOT) {
            return fields.text(isBase ? "baseCcy" : "quoteCcy");
        }
        final String[] assets = fields.text("uly").split("-", -1);
        if (assets.length != 2 || assets[0].isEmpty() || assets[1].isEmpty()) {
            throw fields.failure("has a bad uly: " + fields.text("uly"));
        }
        return assets[isBase ? 0 : 1];
    }

    private FeedTerms terms(InstrumentKind kind, String quoteAsset) throws RulesException {
        final boolean isSpot = kind == InstrumentKind.SPOT;
        final boolean isFuture = kind == InstrumentKind.LINEAR_FUTURE || kind == InstrumentKind.INVERSE_FUTURE;
        final String settled = isSpot ? quoteAsset : fields.text("settleCcy");
        final boolean isInverse = !isSpot && isInverse();
        if (!isSpot && !settled.equals(asset(kind, isInverse))) {
            throw fields.failure(
                    "is settled in " + settled + ", which is not the settlement asset of its contract type");
        }
        if (!isSpot && !fields.text("ctValCcy").equals(asset(kind, !isInverse))) {
            throw fields.failure(
                    "has contracts of " + fields.text("ctValCcy") + ", but its underlying is " + fields.text("uly"));
        }
        return new FeedTerms(
                fields.status("state", "live", CLOSED_STATES),
                settled,
                0,
                isSpot ? FeedTerms.AMOUNTS : contractUnits(),
                0,
                0,
                0,
                0,
                isSpot || isFuture ? 0 : FeedTerms.EIGHT_HOURS_NS,
                isFuture || (fields.has("expTime") && fields.number("expTime", 0) > 0)
                        ? TimeUnit.MILLISECONDS.toNanos(expiryMs())
                        : 0);
    }

    private long contractUnits() throws RulesException {
        final long value = fields.positive("ctVal", UNITS_EXPONENT);
        final long multiplier = fields.positive("ctMult", UNITS_EXPONENT);
        try {
            return BigDecimal.valueOf(value)
                    .multiply(BigDecimal.valueOf(multiplier, -UNITS_EXPONENT))
                    .longValueExact();
        } catch (ArithmeticException _) {
            throw fields.failure(
                    "has an unsupported contract size: " + fields.text("ctVal") + " times " + fields.text("ctMult"));
        }
    }

    private long expiryMs() throws RulesException {
        final long ms = fields.number("expTime", 0);
        if (ms == 0 || (ms > FeedLimits.TIME_MS && ms != StandIns.EXPIRY_MS)) {
            throw fields.failure("has a bad expTime: " + ms);
        }
        return ms;
    }

    /** Some are said to be larger than any number: they bind nobody. */
    private long maxLots(int exponent) throws RulesException {
        if (Decimals.parse(fields.text("maxLmtSz"), exponent) == Decimals.TOO_BIG) {
            return FeedLimits.TICKS_OR_LOTS;
        }
        return Math.min(fields.positive("maxLmtSz", exponent), FeedLimits.TICKS_OR_LOTS);
    }
}
