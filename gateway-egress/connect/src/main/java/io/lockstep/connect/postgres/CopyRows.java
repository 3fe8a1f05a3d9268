package io.lockstep.connect.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.connect.runtime.InstantFormatter;
import io.lockstep.events.EventHeader;
import io.lockstep.events.ShardRef;
import io.lockstep.events.StrategyRef;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rows for one table, in the text format of {@code COPY}. Values are added in the order of the table's columns. */
final class CopyRows {
    private final StringBuilder text = new StringBuilder();
    private final Set<YearMonth> months = new HashSet<>();
    private final InstantFormatter times = new InstantFormatter();
    private long lastSecond = Long.MIN_VALUE;

    /** Begins a row with the columns that all tables have. */
    CopyRows begin(EventHeader header) {
        if (header.time().getEpochSecond() != lastSecond) {
            lastSecond = header.time().getEpochSecond();
            months.add(YearMonth.from(header.time().atOffset(ZoneOffset.UTC)));
        }
        text.append(text.isEmpty() ? "" : "\n").append(format(header.time()));
        return add(header.position()).add(header.index());
    }

    /** PostgreSQL would round nanoseconds, possibly into the next partition. */
    private String format(Instant time) {
        return times.format(time.truncatedTo(ChronoUnit.MICROS));
    }

    CopyRows add(long value) {
        text.append('\t').append(value);
        return this;
    }

    CopyRows add(boolean value) {
        return raw(value ? "t" : "f");
    }

    CopyRows add(@Nullable BigDecimal value) {
        return raw(value == null ? null : value.toPlainString());
    }

    CopyRows add(@Nullable Enum<?> value) {
        return raw(value == null ? null : value.name());
    }

    CopyRows add(@Nullable Instant value) {
        return raw(value == null ? null : format(value));
    }

    CopyRows add(ShardRef shard) {
        return add(shard.id()).add(shard.name()).add(shard.account());
    }

    CopyRows add(@Nullable StrategyRef strategy) {
        return add(strategy == null ? null : strategy.name());
    }

    /** PostgreSQL cannot store the character NUL, so it becomes the replacement character. */
    CopyRows add(@Nullable String value) {
        if (value == null) {
            return raw(null);
        }
        text.append('\t');
        for (int i = 0; i < value.length(); i++) {
            final char next = value.charAt(i);
            switch (next) {
                case '\\' -> text.append("\\\\");
                case '\t' -> text.append("\\t");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case 0 -> text.append('\uFFFD');
                default -> text.append(next);
            }
        }
        return this;
    }

    private CopyRows raw(@Nullable String value) {
        text.append('\t').append(value == null ? "\\N" : value);
        return this;
    }

    /** The months of the rows' times, in UTC. */
    Set<YearMonth> months() {
        return months;
    }

    byte[] bytes() {
        return (text + "\n").getBytes(UTF_8);
    }
}
