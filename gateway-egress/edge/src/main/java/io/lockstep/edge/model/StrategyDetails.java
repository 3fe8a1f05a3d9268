package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Doc("What a strategy has reported about itself")
public record StrategyDetails(
        @Doc("The parameters of a Python bot's class, as its latest process runs them")
        List<Item> botParameters,

        @Doc("A Python bot's self.state") List<Item> state,

        @Doc("Its latest error, while it is faulted") @Nullable
        String fault,

        @Doc("Its latest lines, rejections and changes of state in the cell's log, oldest first")
        List<Line> log) {
    public record Item(String name, String value) {}

    public record Line(Instant time, String text) {}
}
