package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.lockstep.commands.json.Doc;

@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@Doc("Cumulative PnL at the end of an interval")
public record PnlPoint(long startMillis, Decimal profit) {}
