package io.lockstep.edge.hooks;

import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import org.jspecify.annotations.Nullable;

@Doc("A target position with its exits. The Content-Type is ignored")
public record Signal(
        @Doc("The time of the alert: ISO 8601 with a zone, or Unix seconds or milliseconds") @Numeric
        String time,

        @Doc("A symbol such as BTCUSDT or BINANCE:BTCUSDT.P, or a shard's name")
        String symbol,

        @Doc("In the base asset; negative for a short position, 0 to close") @Numeric
        String position,

        @Doc("A price, or a distance from the market such as 2%. Required for a new position") @Numeric @Nullable
        String stop,

        @Doc("A price, or a distance from the market such as 4%") @Numeric @Nullable
        String takeProfit,

        @Doc("Orders signals that have the same time: 0 to 999999") @Numeric @Nullable
        String sequence,

        @Doc("Whether an open result has the status 503 instead of 202, so that the sender repeats the signal")
        @Nullable
        Boolean retry) {}
