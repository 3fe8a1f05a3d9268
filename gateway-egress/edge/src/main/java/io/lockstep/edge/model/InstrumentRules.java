package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.market.InstrumentKind;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.market.Venue;
import org.jspecify.annotations.Nullable;

@JsonTypeName("Instrument")
@Doc("An instrument and its trading rules")
public record InstrumentRules(
        int id,
        @Doc("Such as BTCUSDT.spot") String name,
        Venue venue,
        InstrumentKind kind,
        String symbol,
        String baseAsset,
        String quoteAsset,
        String settleAsset,
        InstrumentStatus status,
        Decimal priceStep,
        Decimal quantityStep,
        Decimal minQuantity,
        Decimal maxQuantity,
        @Doc("Minimum notional of an order") Decimal minValue,
        @Doc("A ratio; 0 unless isFeeKnown") Decimal makerFee,
        @Doc("A ratio; 0 unless isFeeKnown") Decimal takerFee,
        boolean isFeeKnown,
        @Doc("As in the prefix of a name") String exchange,
        @Doc("SHIB also for 1000SHIB") String coin,

        @Doc("The coins in a quantity of 1; absent for an inverse contract") @Nullable
        Decimal coinsPerContract,

        @Doc("0 without funding") long fundingIntervalMillis) {}
