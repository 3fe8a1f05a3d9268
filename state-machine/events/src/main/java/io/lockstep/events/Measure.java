package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.math.BigDecimal;

/**
 * The value of a limit or strategy parameter.
 *
 * @param value in {@code unit}
 * @param unit an asset, {@code ns}, {@code ppm}, {@code bp} or {@code ppb}; empty for a count, or if the asset is not fixed
 * @param raw the engine's integer, such as lots
 */
public record Measure(
        BigDecimal value,
        String unit,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long raw) {}
