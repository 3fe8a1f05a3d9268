package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.RejectReason;
import org.jspecify.annotations.Nullable;

@JsonTypeName("Problem")
@Doc("An RFC 9457 problem. Match on type, status, field and reason; the other fields are text for people")
public record ProblemDetails(
        @Doc("URL of a page that describes this kind of problem")
        String type,

        String title,
        int status,
        String detail,
        @Doc("Path of the request") String instance,

        @Doc("Why the engine rejected the command") @Nullable
        RejectReason reason,

        @Doc("The body field or query parameter that is wrong") @Nullable
        String field,

        String remedy) {}
