package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;

@Doc("An account's wallet of one asset, according to the ledger")
public record Balance(
        int account,
        String asset,
        Decimal balance,
        @Doc("Whether the venue has reported this wallet") boolean isConfirmed,
        @Doc("The venue's balance less the ledger's") Decimal difference,

        @Doc("The largest difference that does not halt trading")
        Decimal tolerance) {}
