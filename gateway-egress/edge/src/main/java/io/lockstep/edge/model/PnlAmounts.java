package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;

@Doc("PnL in one asset")
public record PnlAmounts(
        String asset,
        @Doc("Total PnL after fees and funding") Decimal profit,
        @Doc("Realised PnL before fees and funding") Decimal closed,
        @Doc("Unrealised PnL at the mid price") Decimal open,
        Decimal fees,
        @Doc("Funding received") Decimal funding) {}
