package io.lockstep.statemachine.engine.bot;

/**
 * The strategy kind of a bot, which carries its time frames, so that members need no file to build its bars: {@code bot:1d/50,1h}.
 * A frame is {@code LENGTH[/WARMUP[/KEEP]]}; a bare length has the warm-up and capacity of the frame before it.
 *
 * <p>A plus, as in {@code bot:+1h/50}, marks a bot that handles neither quotes nor trades. It affects only which market data is logged:
 * the engines of all releases read it as the sign of the first length.
 */
public final class BotKind {
    /** @param keep the number of closed bars that the engine keeps */
    public record Frame(long lengthNs, int warmup, int keep) {
        /** Keeps the default number of bars. */
        public static Frame of(long lengthNs, int warmup) {
            return new Frame(lengthNs, warmup, Math.max(warmup, DEFAULT_KEEP));
        }
    }

    public static final int MAX_LENGTH = 32;

    private static final String PREFIX = "bot:";
    private static final String BARS_ONLY = PREFIX + "+";
    private static final String UNITS = "dhms";
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int DEFAULT_KEEP = 500;
    private static final int MAX_BARS = 100_000;
    private static final long MAX_LENGTH_SECONDS = 366 * 86_400L;

    private BotKind() {}

    public static boolean isBot(String kind) {
        return kind.startsWith(PREFIX);
    }

    public static boolean isBarsOnly(String kind) {
        return kind.startsWith(BARS_ONLY);
    }

    /** Adds the mark, if the kind has a time frame and room for it. */
    public static String barsOnly(String kind) {
        return kind.equals(PREFIX) || kind.length() >= MAX_LENGTH
                ? kind
                : BARS_ONLY.concat(kind.substring(PREFIX.length()));
    }

    public static String of(Frame... frames) {
        final StringBuilder kind = new StringBuilder(PREFIX);
        for (int i = 0; i < frames.length; i++) {
            final Frame frame = frames[i];
            kind.append(i == 0 ? "" : ",").append(length(frame.lengthNs() / SECOND_NS));
            if (i == 0 || frame.warmup() != frames[i - 1].warmup() || frame.keep() != frames[i - 1].keep()) {
                kind.append('/').append(frame.warmup());
                kind.append(frame.keep() == Math.max(frame.warmup(), DEFAULT_KEEP) ? "" : "/" + frame.keep());
            }
        }
        return kind.toString();
    }

    private static String length(long seconds) {
        int unit = 0;
        while (seconds % secondsIn(UNITS.charAt(unit)) != 0) {
            unit++;
        }
        return Long.toString(seconds / secondsIn(UNITS.charAt(unit))) + UNITS.charAt(unit);
    }

    private static long secondsIn(char unit) {
        return switch (unit) {
            case 'd' -> 86_400;
            case 'h' -> 3_600;
            case 'm' -> 60;
            case 's' -> 1;
            default -> throw new IllegalArgumentException("a time frame must end with s, m, h or d, not with " + unit);
        };
    }

    /** @throws RuntimeException if the kind is malformed */
    static Frame[] frames(String kind) {
        final String[] texts = kind.equals(PREFIX)
                ? new String[0]
                : kind.substring(PREFIX.length()).split(",", -1);
        final Frame[] frames = new Frame[texts.length];
        int warmup = 0;
        int keep = DEFAULT_KEEP;
        for (int i = 0; i < texts.length; i++) {
            final String[] parts = texts[i].split("/", 3);
            final int unitAt = parts[0].length() - 1;
            final long seconds = Integer.parseInt(parts[0].substring(0, unitAt)) * secondsIn(parts[0].charAt(unitAt));
            if (parts.length > 1) {
                warmup = Integer.parseInt(parts[1]);
                keep = parts.length > 2 ? Integer.parseInt(parts[2]) : Math.max(warmup, DEFAULT_KEEP);
            }
            if (seconds < 1 || seconds > MAX_LENGTH_SECONDS || warmup < 0 || keep < warmup || keep > MAX_BARS) {
                throw new IllegalArgumentException("the time frame " + texts[i]
                        + " must be 1s to 366d long, and keep its" + " warm-up bars, at most " + MAX_BARS);
            }
            frames[i] = new Frame(seconds * SECOND_NS, warmup, keep);
        }
        return frames;
    }
}
