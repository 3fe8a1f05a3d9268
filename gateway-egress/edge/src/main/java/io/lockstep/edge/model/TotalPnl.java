package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("The cell's PnL in one asset")
public record TotalPnl(
        @JsonUnwrapped PnlAmounts pnl,
        @Doc("PnL since midnight UTC") Decimal today,

        @Doc("Start of today's PnL, if the edge started from a snapshot after midnight") @Nullable
        Instant todaySince,

        @Doc("Highest total of the last three days") Decimal peak) {}
