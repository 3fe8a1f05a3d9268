package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("One page of a list, newest first")
public record Page<T>(
        @JsonUnwrapped LogPoint point,

        @Doc("URL of the following page; absent on the last one") @Nullable
        String next,

        @Doc(
                "Present on the last page if older rows are missing: the edge is still reading them from the log, or no longer retains them")
        @Nullable
        Boolean incomplete,

        List<T> data) {}
