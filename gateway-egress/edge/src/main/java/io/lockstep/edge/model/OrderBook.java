package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import java.util.List;

@Doc("A quote with up to 15 levels of each side, best first")
public record OrderBook(@JsonUnwrapped Quote quote, boolean isDepthKnown, List<Level> bids, List<Level> asks) {
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record Level(Decimal price, Decimal quantity) {}
}
