package io.lockstep.marketfiles.command;

import io.lockstep.marketfiles.text.Column;
import io.lockstep.marketfiles.text.DateOrder;
import io.lockstep.marketfiles.text.TableKind;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters of option values. Their errors list the accepted values. */
final class Converters {
    private Converters() {}

    static <E extends Enum<E>> E find(E[] all, String text) {
        final String wanted = text.strip().replace('_', '-');
        return Arrays.stream(all)
                .filter(one -> label(one).equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(text + " is not one of "
                        + Arrays.stream(all).map(Converters::label).collect(Collectors.joining(", "))));
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static final class OfKind implements ITypeConverter<TableKind> {
        @Override
        public TableKind convert(String text) {
            return find(TableKind.values(), text);
        }
    }

    static final class OfColumn implements ITypeConverter<Column> {
        @Override
        public Column convert(String text) {
            return find(Column.values(), text);
        }
    }

    /** d/m/y, DD.MM.YYYY, dmy: the order of the letters counts. */
    static final class OfDateOrder implements ITypeConverter<DateOrder> {
        @Override
        public DateOrder convert(String text) {
            final String letters =
                    text.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "").replaceAll("(.)\\1+", "$1");
            return switch (letters) {
                case "dmy" -> DateOrder.DAY_FIRST;
                case "mdy" -> DateOrder.MONTH_FIRST;
                case "ymd" -> DateOrder.YEAR_FIRST;
                default -> throw new TypeConversionException(text + " is not one of d/m/y, m/d/y, y/m/d");
            };
        }
    }

    static final class OfZone implements ITypeConverter<ZoneId> {
        @Override
        public ZoneId convert(String text) {
            final String wanted = text.strip().replace(' ', '_');
            return ZoneId.getAvailableZoneIds().stream()
                    .filter(id -> id.equalsIgnoreCase(wanted)
                            || id.toLowerCase(Locale.ROOT).endsWith("/" + wanted.toLowerCase(Locale.ROOT)))
                    .min(String::compareTo)
                    .map(ZoneId::of)
                    .orElseGet(() -> offset(wanted));
        }

        private static ZoneId offset(String text) {
            try {
                return ZoneId.of(text);
            } catch (java.time.DateTimeException e) {
                throw new TypeConversionException(
                        text + " is not a time zone: use a name or an offset, such as Europe/Berlin or +02:00");
            }
        }
    }

    /** 30s, 1m, 4h, 1d, 1w. */
    static final class OfInterval implements ITypeConverter<Duration> {
        private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,5}) ?([smhdw])");

        @Override
        public Duration convert(String text) {
            final Matcher parts = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
            if (!parts.matches()) {
                throw new TypeConversionException(
                        text + " is not an interval: use a number and a unit, such as 30s, 1m, 4h, 1d or 1w");
            }
            final long count = Long.parseLong(parts.group(1));
            return switch (parts.group(2)) {
                case "s" -> Duration.ofSeconds(count);
                case "m" -> Duration.ofMinutes(count);
                case "h" -> Duration.ofHours(count);
                case "d" -> Duration.ofDays(count);
                default -> Duration.ofDays(7 * count);
            };
        }
    }

    static final class OfDecimal implements ITypeConverter<Character> {
        @Override
        public Character convert(String text) {
            return switch (text.strip().toLowerCase(Locale.ROOT)) {
                case "comma", "," -> ',';
                case "point", "." -> '.';
                default -> throw new TypeConversionException(text + " is not one of point, comma");
            };
        }
    }
}
