package io.lockstep.statemachine.engine.market;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;

/**
 * A product at one venue. Prices are in ticks, quantities in lots, and money in units of 10^-8.
 *
 * <p>A quantity is in the base asset and is valued in the quote asset. For an inverse contract it is in the quote asset, and its value in
 * the base asset is negative, so that PnL is always the current value less the entry value.
 */
public final class Instrument {
    private static final long USUAL_FUNDING_INTERVAL_NS = 8 * 3_600_000_000_000L;

    /** Amounts of every asset are in 10 to the power of this. */
    public static final int UNIT_EXPONENT = -8;

    /** The expiry of an instrument that has none, while a feed cannot read its rules. It is centuries away, and stops entries like a delisting. */
    public static final long UNREADABLE_RULES_NS = 9_000_000_000_000_000_000L;

    private static final long MILLISECOND_NS = 1_000_000;
    private static final int MAX_EXPONENT = 18;
    private static final long MAX_PPM = 10_000_000;

    /** Before it are control characters, and Latin letters with accents, which can be written in two ways. */
    private static final char FIRST_BEYOND_LATIN = '\u0370';

    private final InstrumentTerms terms;
    private final OrderFilters filters = new OrderFilters();
    private final FinerStep finerStep = new FinerStep();
    private final int quantityAssetId;
    private final int settleAssetId;
    private final long unitsPerLot;

    /** A price is this many quote units for a base unit, over {@link #priceDivisor}; one of them is 1. */
    private final long priceMultiplier;

    private final long priceDivisor;

    Instrument(InstrumentTerms terms, int quantityAssetId, int settleAssetId) {
        this.terms = terms;
        this.quantityAssetId = quantityAssetId;
        this.settleAssetId = settleAssetId;
        unitsPerLot = unitsPerLot(terms);
        priceMultiplier = powerOfTen(terms.priceExponent());
        priceDivisor = powerOfTen(-terms.priceExponent());
    }

    /**
     * Whether the numbers of a definition can be worked with.
     *
     * @param inAnyScript whether its names may have letters beyond ASCII
     */
    static boolean isUsable(InstrumentDefinition definition, boolean inAnyScript) {
        return Math.abs(definition.priceExponent()) <= MAX_EXPONENT
                && Math.abs(definition.quantityExponent()) <= MAX_EXPONENT
                && definition.contractUnits() > 0
                && unitsPerLot(definition) > 0
                && definition.priceStepTicks() > 0
                && definition.quantityStepLots() > 0
                && definition.minQuantityLots() >= 0
                && definition.maxQuantityLots() >= definition.minQuantityLots()
                && definition.minNotionalUnits() >= 0
                && definition.maxNotionalUnits() >= 0
                && isRatio(definition.bandUpPpm())
                && isRatio(definition.bandDownPpm())
                && isRatio(Math.abs(definition.makerFeePpm()))
                && isRatio(definition.takerFeePpm())
                && definition.fundingIntervalNs() >= 0
                && definition.expiryNs() >= 0
                && isPlain(definition.symbol(), inAnyScript)
                && isPlain(definition.baseAsset(), inAnyScript)
                && isPlain(definition.quoteAsset(), inAnyScript)
                && areAssetsUsable(definition);
    }

    /** Letters that mean the same everywhere, and stay the same when they are written to a snapshot. */
    private static boolean isPlain(String name, boolean inAnyScript) {
        for (int i = 0; i < name.length(); i++) {
            final char letter = name.charAt(i);
            final boolean isAscii = letter > ' ' && letter <= '~';
            final boolean isOther = letter >= FIRST_BEYOND_LATIN && letter < Character.MIN_SURROGATE;
            if (!isAscii && !(inAnyScript && isOther)) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    private static boolean isRatio(long ppm) {
        return ppm >= 0 && ppm <= MAX_PPM;
    }

    /** What is exchanged must be two things, and settled in the one that it is worth. */
    private static boolean areAssetsUsable(InstrumentDefinition definition) {
        final String worth = definition.kind().isInverse() ? definition.baseAsset() : definition.quoteAsset();
        return !definition.baseAsset().equals(definition.quoteAsset())
                && definition.settleAsset().equals(worth);
    }

    /** Whether two definitions are of the same thing in the same numbers, so that one may replace the other. */
    boolean isSameThing(InstrumentDefinition other) {
        return terms.venue() == other.venue()
                && terms.kind() == other.kind()
                && terms.priceExponent() == other.priceExponent()
                && terms.quantityExponent() == other.quantityExponent()
                && terms.contractUnits() == other.contractUnits()
                && terms.symbol().equals(other.symbol())
                && terms.baseAsset().equals(other.baseAsset())
                && terms.quoteAsset().equals(other.quoteAsset());
    }

    /** Units of the asset that quantities count in, of one lot; 0 where a lot is not a whole number of them. */
    private static long unitsPerLot(InstrumentDefinition definition) {
        final int exponent = definition.quantityExponent();
        if (exponent >= 0) {
            return Math.max(0, Money.multiply(definition.contractUnits(), powerOfTen(exponent)));
        }
        final long lots = powerOfTen(-exponent);
        return definition.contractUnits() % lots == 0 ? definition.contractUnits() / lots : 0;
    }

    /**
     * What a quantity is worth at a price, in the settlement asset, rounded toward zero; {@link Money#OVERFLOW} if it
     * does not fit. Negative where inverse.
     *
     * @param units of the asset that quantities count in; may be negative
     */
    public long valueUnits(long priceTicks, long units) {
        if (terms.kind().isInverse()) {
            final long divisor = Money.multiply(priceTicks, priceMultiplier);
            return divisor <= 0 ? Money.OVERFLOW : -Money.multiplyDivide(units, priceDivisor, divisor);
        }
        if (priceDivisor == 1) {
            final long price = Money.multiply(priceTicks, priceMultiplier);
            return price == Money.OVERFLOW ? Money.OVERFLOW : Money.multiply(price, units);
        }
        return Money.multiplyDivide(priceTicks, units, priceDivisor);
    }

    /**
     * The price at which a quantity is worth so much in the settlement asset, without signs and rounded toward zero;
     * {@link Money#OVERFLOW} if it does not fit.
     *
     * @param worthUnits greater than zero
     * @param units of the asset that quantities count in, greater than zero
     */
    public long ticksOf(long worthUnits, long units) {
        if (terms.kind().isInverse()) {
            final long divisor = Money.multiply(worthUnits, priceMultiplier);
            return divisor == Money.OVERFLOW ? 0 : Money.multiplyDivide(units, priceDivisor, divisor);
        }
        return priceDivisor == 1
                ? worthUnits / units / priceMultiplier
                : Money.multiplyDivide(worthUnits, priceDivisor, units);
    }

    /** The notional value in the quote asset; {@link Money#OVERFLOW} if it overflows. */
    public long notionalUnits(long priceTicks, long quantityLots) {
        final long units = Money.multiply(quantityLots, unitsPerLot);
        return units == Money.OVERFLOW || terms.kind().isInverse() ? units : valueUnits(priceTicks, units);
    }

    private static long powerOfTen(int exponent) {
        long power = 1;
        for (int i = 0; i < exponent; i++) {
            power *= 10;
        }
        return power;
    }

    /** Units of the asset that quantities count in, of one lot. */
    public long unitsPerLot() {
        return unitsPerLot;
    }

    /** The base asset; the quote asset where inverse. */
    public int quantityAssetId() {
        return quantityAssetId;
    }

    /** The asset of PnL, margin and funding. */
    public int settleAssetId() {
        return settleAssetId;
    }

    public InstrumentTerms terms() {
        return terms;
    }

    /** They are set by an input of their own, and outlast a new definition. */
    public OrderFilters filters() {
        return filters;
    }

    public int instrumentId() {
        return terms.instrumentId();
    }

    public Venue venue() {
        return terms.venue();
    }

    public InstrumentKind kind() {
        return terms.kind();
    }

    public int priceExponent() {
        return terms.priceExponent();
    }

    public int quantityExponent() {
        return terms.quantityExponent();
    }

    public InstrumentStatus status() {
        return terms.status();
    }

    public long priceStepTicks() {
        return terms.priceStepTicks();
    }

    public long quantityStepLots() {
        return terms.quantityStepLots();
    }

    public long minQuantityLots() {
        return terms.minQuantityLots();
    }

    public long maxQuantityLots() {
        return terms.maxQuantityLots();
    }

    public long minNotionalUnits() {
        return terms.minNotionalUnits();
    }

    public long maxNotionalUnits() {
        return terms.maxNotionalUnits();
    }

    public long contractUnits() {
        return terms.contractUnits();
    }

    public long bandUpPpm() {
        return terms.bandUpPpm();
    }

    public long bandDownPpm() {
        return terms.bandDownPpm();
    }

    public long makerFeePpm() {
        return terms.makerFeePpm();
    }

    public long takerFeePpm() {
        return terms.takerFeePpm();
    }

    public long fundingIntervalNs() {
        return terms.fundingIntervalNs();
    }

    /** The period of its funding rate: 8 hours if the venue states none, and 0 on spot. */
    public long fundingPeriodNs() {
        return kind().isSpot() ? 0 : fundingIntervalNs() == 0 ? USUAL_FUNDING_INTERVAL_NS : fundingIntervalNs();
    }

    public long expiryNs() {
        return terms.expiryNs();
    }

    public boolean hasUnreadableRules() {
        return marksUnreadableRules(expiryNs());
    }

    public static boolean marksUnreadableRules(long expiryNs) {
        return expiryNs == UNREADABLE_RULES_NS || expiryNs % MILLISECOND_NS == 1;
    }

    /** The expiry that marks an instrument's rules as unreadable. Exchanges state whole milliseconds, so a real one gains a nanosecond. */
    public static long unreadableRulesExpiry(long lastNs) {
        return lastNs == 0 || lastNs == UNREADABLE_RULES_NS
                ? UNREADABLE_RULES_NS
                : lastNs - lastNs % MILLISECOND_NS + 1;
    }

    /** Only a dated future has an expiry before its delisting is announced. */
    public boolean isDelisting() {
        return expiryNs() != 0 && !kind().isDated();
    }

    public boolean rejectsEntries(Levels levels) {
        return kind().isDated()
                ? hasUnreadableRules() && levels.has(Behaviour.UNREADABLE_RULES)
                : isDelisting() && levels.has(Behaviour.VENUE_EVENTS);
    }

    public String symbol() {
        return terms.symbol();
    }

    public String baseAsset() {
        return terms.baseAsset();
    }

    public String quoteAsset() {
        return terms.quoteAsset();
    }

    public String settleAsset() {
        return terms.settleAsset();
    }

    public FinerStep finerStep() {
        return finerStep;
    }
}
