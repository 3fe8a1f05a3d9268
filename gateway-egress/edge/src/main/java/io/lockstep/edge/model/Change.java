package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.risk.ChangeKind;

@Doc("A change that is pending four-eyes approval")
public record Change(
        long id,
        @Doc("The principal who requested it") String askedBy,
        ChangeKind kind,
        @JsonUnwrapped ScopeName scope,
        @Doc("What approving it would change") String text) {}
