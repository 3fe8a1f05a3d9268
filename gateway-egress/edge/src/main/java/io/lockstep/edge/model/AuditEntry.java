package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Doc("A user's request and its result")
public record AuditEntry(
        Instant time,

        @Doc("User name, or \"nobody\" without authentication")
        String who,

        @Doc("Client address") String from,
        @Doc("Method and path") String what,

        @Doc("done, pending, or the reason for the rejection")
        String result,

        @Doc("The request's fields without secrets, and the API key's name") @Nullable
        String details) {}
