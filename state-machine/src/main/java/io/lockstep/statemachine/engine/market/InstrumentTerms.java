package io.lockstep.statemachine.engine.market;

/** An instrument's definition, kept. */
public record InstrumentTerms(
        int instrumentId,
        Venue venue,
        InstrumentKind kind,
        int priceExponent,
        int quantityExponent,
        InstrumentStatus status,
        long priceStepTicks,
        long quantityStepLots,
        long minQuantityLots,
        long maxQuantityLots,
        long minNotionalUnits,
        long maxNotionalUnits,
        long contractUnits,
        long bandUpPpm,
        long bandDownPpm,
        long makerFeePpm,
        long takerFeePpm,
        long fundingIntervalNs,
        long expiryNs,
        String symbol,
        String baseAsset,
        String quoteAsset,
        String settleAsset)
        implements InstrumentDefinition {
    static InstrumentTerms of(InstrumentDefinition definition) {
        return of(definition, definition.status(), definition.expiryNs());
    }

    static InstrumentTerms of(InstrumentDefinition definition, InstrumentStatus status, long expiryNs) {
        return new InstrumentTerms(
                definition.instrumentId(),
                definition.venue(),
                definition.kind(),
                definition.priceExponent(),
                definition.quantityExponent(),
                status,
                definition.priceStepTicks(),
                definition.quantityStepLots(),
                definition.minQuantityLots(),
                definition.maxQuantityLots(),
                definition.minNotionalUnits(),
                definition.maxNotionalUnits(),
                definition.contractUnits(),
                definition.bandUpPpm(),
                definition.bandDownPpm(),
                definition.makerFeePpm(),
                definition.takerFeePpm(),
                definition.fundingIntervalNs(),
                expiryNs,
                definition.symbol(),
                definition.baseAsset(),
                definition.quoteAsset(),
                definition.settleAsset());
    }
}
