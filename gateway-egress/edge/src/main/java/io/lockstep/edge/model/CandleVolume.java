package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.lockstep.commands.json.Doc;

@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@Doc("The whole market's volume in an interval, and what this cell bought and sold")
public record CandleVolume(long startMillis, Decimal market, Decimal bought, Decimal sold) {}
