package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogPointParser;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a length of time as people write it: 10s, 1m, 2h. */
final class DurationParser implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        try {
            if (LogPointParser.parse("-" + text) instanceof LogPoint.Ago ago
                    && ago.time().isPositive()) {
                return ago.time();
            }
        } catch (IllegalArgumentException _) {
            // said below
        }
        throw new TypeConversionException("'" + text + "' is not a positive duration: write it as 10s, 1m or 2h");
    }
}
