package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.lockstep.commands.json.Doc;

@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@Doc("The account value at the end of an interval")
public record ValuePoint(long startMillis, Decimal value) {}
