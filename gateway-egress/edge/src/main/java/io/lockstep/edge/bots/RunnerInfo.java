package io.lockstep.edge.bots;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;

@JsonTypeName("Runner")
@Doc("A runner that has reported or responded to this edge in the last 10 s")
public record RunnerInfo(
        String name,
        String address,

        @Doc("The number of started bots that are assigned to it")
        int bots) {}
