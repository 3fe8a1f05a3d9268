package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.util.List;

@Doc("The open trades and their risk")
public record OpenTrades(
        List<OpenTrade> open,
        @Doc("One row for each settlement asset") List<Risk> risk) {
    public record Risk(
            String asset,

            @Doc("Sum of the losses if stopped; profits do not offset it")
            Decimal atRisk,

            @Doc(
                    "Number of trades that are neither hedged, nor have working stops for their whole quantity. atRisk excludes them")
            int unprotected,

            @Doc("Entry value of those trades; of a hedged position, only its imbalance")
            Decimal unprotectedValue) {}
}
