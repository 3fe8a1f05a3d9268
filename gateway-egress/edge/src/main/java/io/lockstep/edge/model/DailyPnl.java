package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import java.time.LocalDate;

@Doc("The PnL of one strategy on one shard and day")
public record DailyPnl(
        @Doc("In UTC") LocalDate day,
        String strategy,
        String shard,
        int account,
        @JsonUnwrapped PnlAmounts pnl) {}
