package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.market.FeedState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("The best bid and ask of an instrument. Prices that are not known yet are absent")
public record Quote(
        int instrument,
        String name,
        String quoteAsset,
        FeedState feed,
        @Doc("Time since the last market data") long ageMillis,
        @Nullable Decimal bid,
        @Nullable Decimal bidQuantity,
        @Nullable Decimal ask,
        @Nullable Decimal askQuantity,
        @Doc("Price of the last trade") @Nullable Decimal last,
        @Doc("Mark price of a derivative") @Nullable Decimal mark,
        @Nullable Decimal fundingRate,
        @Nullable Instant nextFunding,

        @Doc("Absent if quantities are already in coins; the quote asset of an inverse contract") @Nullable
        String coin,

        @Doc("The amount of coin in a quantity of 1") @Nullable
        Decimal coinsPerContract) {}
