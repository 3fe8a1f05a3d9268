package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("The gateway that may act for an account")
public record GatewayLease(
        int account,

        @Doc("Absent while no gateway holds the lease") @Nullable
        Integer gateway,

        @Nullable Instant expires,
        long epoch,

        @Doc("Requests to the venue that have no final response")
        int unsettledRequests) {}
