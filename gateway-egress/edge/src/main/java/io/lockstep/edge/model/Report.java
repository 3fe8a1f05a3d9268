package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import java.util.List;

@Doc("PnL, and counts of orders, fills, rejections and events")
public record Report(
        List<TotalPnl> profit,
        List<DailyPnl> profitByDay,
        @JsonUnwrapped Statistics statistics) {}
