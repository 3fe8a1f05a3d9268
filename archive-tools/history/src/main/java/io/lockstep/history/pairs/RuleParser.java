package io.lockstep.history.pairs;

import io.lockstep.history.pairs.Measure.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Parses the text of one {@link PairRule}. */
final class RuleParser {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final long MIN_INTERVAL_MS = TimeUnit.SECONDS.toMillis(10);
    private static final int MAX_LENGTH = 100_000;
    private static final int MAX_BARS = 1_000;
    private static final int DEFAULT_DAYS = 10;
    private static final int MAX_SHOWN = 60;
    private static final Pattern MARKET = Pattern.compile("(?i)(spot|perpetual) ([\\p{L}\\p{N}]{1,12})");
    private static final Pattern RANK = Pattern.compile("(top|bottom) (\\S+) by (.+)");
    private static final Pattern FILTER = Pattern.compile("([^<>]+?) ?([<>])= ?(.+)");
    private static final Pattern NUMBER = Pattern.compile("(-?\\d{0,18}\\.?\\d{1,18}(?:e[-+]?\\d{1,2})?) ?(%?)");
    private static final Pattern DURATION = Pattern.compile("(\\d{1,7}) ?([smhd])");

    private final List<PairRule.Line> steps = new ArrayList<>();
    private final List<String> watched = new ArrayList<>();
    private long intervalMs = TimeUnit.MINUTES.toMillis(30);

    PairRule parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("a pair list can have " + MAX_LENGTH + " characters");
        }
        final List<String> lines = Arrays.stream(text.replaceAll("#.*", "").split("[;\\r\\n]"))
                .map(line -> line.replaceAll("[\\s\\h]+", " ").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        final Matcher market = MARKET.matcher(lines.isEmpty() ? "" : lines.getFirst());
        if (!market.matches()) {
            throw new IllegalArgumentException(
                    "a pair list must begin with its market, such as \"spot USDT\" or \"perpetual USDT\", but begins with "
                            + shown(lines.isEmpty() ? "" : lines.getFirst()));
        }
        for (final String line : lines.subList(1, lines.size())) {
            try {
                read(line);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("in the pair list's line " + shown(line) + ": " + e.getMessage(), e);
            }
        }
        return new PairRule(
                String.join("; ", lines),
                market.group(1).equalsIgnoreCase("perpetual"),
                market.group(2).toUpperCase(Locale.ROOT),
                List.copyOf(steps),
                List.copyOf(watched),
                intervalMs);
    }

    private static String shown(String text) {
        return '"' + (text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text) + '"';
    }

    private void read(String line) {
        final String[] words = line.split(" ", 2);
        final String rest = words.length > 1 ? words[1] : "";
        switch (words[0].toLowerCase(Locale.ROOT)) {
            case "watch" -> watched.addAll(names(rest));
            case "every" -> intervalMs = interval(rest);
            case "include" -> add(line, new Step.Include(patterns(rest)));
            case "exclude" -> add(line, new Step.Exclude(patterns(rest)));
            case "add" -> add(line, new Step.Add(patterns(rest)));
            case "skip" -> add(line, new Step.Slice(whole(rest, 0), Integer.MAX_VALUE));
            case "first" -> add(line, new Step.Slice(0, whole(rest, 1)));
            case "shuffle" -> add(line, new Step.Shuffle(rest.isEmpty() ? 0 : whole(rest, 0)));
            default -> add(line, measured(line.toLowerCase(Locale.ROOT)));
        }
    }

    private void add(String line, Step step) {
        steps.add(new PairRule.Line(line, step));
    }

    private static Step measured(String line) {
        final Matcher rank = RANK.matcher(line);
        final Matcher filter = FILTER.matcher(line);
        if (rank.matches()) {
            return new Step.Rank(
                    measure(rank.group(3), MAX_BARS),
                    rank.group(1).equals("top"),
                    rank.group(2).equals("all") ? Integer.MAX_VALUE : whole(rank.group(2), 1));
        } else if (!filter.matches()) {
            throw new IllegalArgumentException(
                    "write a ranking such as \"top 40 by volume\", a filter with >= or <= such as"
                            + " \"spread <= 0.5%\", or begin with include, exclude, add, skip, first, shuffle, watch or every");
        }
        final double bound = filter.group(1).equals("age") ? days(filter.group(3)) : number(filter.group(3));
        final Measure measure = measure(filter.group(1), (int) bound + 1);
        return filter.group(2).equals(">")
                ? new Step.Filter(measure, bound, Double.MAX_VALUE)
                : new Step.Filter(measure, -Double.MAX_VALUE, bound);
    }

    /** @param ageDays how far back an age must be known */
    private static Measure measure(String text, int ageDays) {
        final String[] words = text.split(" ", 2);
        final Kind kind = Arrays.stream(Kind.values())
                .filter(each -> each.name().equalsIgnoreCase(words[0]))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the measure must be one of "
                        + Arrays.toString(Kind.values()).toLowerCase(Locale.ROOT)));
        if (words.length == 1) {
            return switch (kind) {
                case AGE -> new Measure(kind, DAY_MS, ageDays);
                case VOLATILITY, RANGE -> new Measure(kind, DAY_MS, DEFAULT_DAYS);
                default -> new Measure(kind, 0, 0);
            };
        } else if (!List.of(Kind.VOLUME, Kind.CHANGE, Kind.VOLATILITY, Kind.RANGE)
                .contains(kind)) {
            throw new IllegalArgumentException(words[0] + " has no window");
        }
        final Matcher window = DURATION.matcher(words[1]);
        final int min = kind == Kind.VOLATILITY ? 2 : 1;
        final int bars = window.matches() && "hd".contains(window.group(2)) ? Integer.parseInt(window.group(1)) : 0;
        if (bars < min || bars > MAX_BARS) {
            throw new IllegalArgumentException(
                    "the window must be " + min + " to " + MAX_BARS + " hours or days, such as 72h or 7d");
        }
        return new Measure(kind, unitMs(window.group(2)), bars);
    }

    private static long unitMs(String unit) {
        return switch (unit) {
            case "s" -> 1_000;
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            default -> DAY_MS;
        };
    }

    private static long durationMs(String text) {
        final Matcher duration = DURATION.matcher(text);
        return duration.matches() ? Long.parseLong(duration.group(1)) * unitMs(duration.group(2)) : -1;
    }

    private static long interval(String text) {
        if (durationMs(text) < MIN_INTERVAL_MS) {
            throw new IllegalArgumentException("the interval must be at least 10s, such as 30m or 1d");
        }
        return durationMs(text);
    }

    private static long days(String text) {
        final long ageMs = durationMs(text);
        if (ageMs < 0 || ageMs % DAY_MS != 0 || ageMs / DAY_MS >= 10 * MAX_BARS) {
            throw new IllegalArgumentException("an age must be below 10000 whole days, such as 10d");
        }
        return ageMs / DAY_MS;
    }

    private static double number(String text) {
        final Matcher number = NUMBER.matcher(text);
        if (!number.matches()) {
            throw new IllegalArgumentException("the bound must be a number such as 5000000, 0.005 or 0.5%");
        }
        return new BigDecimal(number.group(1))
                .movePointLeft(number.group(2).isEmpty() ? 0 : 2)
                .doubleValue();
    }

    private static int whole(String text, int min) {
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < min) {
            throw new IllegalArgumentException(shown(text) + " must be a whole number of at least " + min);
        }
        return Integer.parseInt(text);
    }

    private static List<String> names(String text) {
        final List<String> names = Arrays.stream(text.split(",? |,(?![0-9}])"))
                .filter(name -> !name.isEmpty())
                .toList();
        if (names.isEmpty()) {
            throw new IllegalArgumentException("name at least one pair, such as BTC/USDT");
        }
        return names;
    }

    private static List<Pattern> patterns(String text) {
        final List<Pattern> patterns = new ArrayList<>();
        for (final String name : names(text)) {
            if (name.matches("[\\p{L}\\p{N}_-]+")) {
                throw new IllegalArgumentException(
                        shown(name) + " matches no pair: write it with a slash, as in BNB/USDT or BNB/.*");
            }
            try {
                patterns.add(Pattern.compile(name, Pattern.CASE_INSENSITIVE));
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        shown(name) + " is no regular expression (" + e.getDescription()
                                + "): write one such as .*UP/USDT",
                        e);
            }
        }
        return patterns;
    }
}
