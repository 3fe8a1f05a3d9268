package io.lockstep.edge.bots;

import io.lockstep.commands.json.Doc;
import java.util.List;

@Doc("The bots that a runner should run")
public record Assignments(
        @Doc("Changes when the edge restarts; the runner then resends its log lines")
        String edgeInstance,

        List<Bot> bots) {
    public record Bot(String name, int version, String digest) {}
}
