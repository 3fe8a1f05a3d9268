package io.lockstep.codecs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name an attempt has at the venue: {@code L-<cell>-<shard>-<order>-<attempt>-<owner>}, each number in base 36. Derived, so
 * that it is the same whoever computes it and never used twice; at most 36 characters of those that venues allow.
 *
 * @param cell the cluster's number, 0 to 1295
 * @param ownerId whose position the attempt trades; the name omits {@link #NO_OWNER}
 */
public record ClientOrderId(int cell, int shardId, long orderId, int attempt, int ownerId) {
    /** The owner of an attempt that began below behaviour level 9, or under a gateway of release 0.4 or older. */
    public static final int NO_OWNER = -1;

    static final int MAX_OWNER = 65_535;

    /** The number of a backstop's only attempt. Its name alone then identifies it as a stop, which some venues list separately. */
    public static final int STOP_ATTEMPT = 65_535;

    private static final int RADIX = 36;
    private static final int MAX_CELL = RADIX * RADIX - 1;
    private static final String PREFIX = "L-";
    private static final Pattern OURS =
            Pattern.compile("L-([0-9a-z]{1,2})-([0-9a-z]{1,5})-([0-9a-z]{1,13})-([0-9a-z]{1,5})(?:-([0-9a-z]{1,4}))?");
    private static final ThreadLocal<Matcher> MATCHER = ThreadLocal.withInitial(() -> OURS.matcher(""));

    public ClientOrderId {
        if (cell < 0
                || cell > MAX_CELL
                || shardId < 0
                || orderId < 0
                || attempt < 0
                || ownerId < NO_OWNER
                || ownerId > MAX_OWNER) {
            throw new IllegalArgumentException("invalid client order id: " + cell + " " + shardId + " " + orderId);
        }
    }

    public ClientOrderId(int cell, int shardId, long orderId, int attempt) {
        this(cell, shardId, orderId, attempt, NO_OWNER);
    }

    /** How logs and reports name an attempt. */
    public static String attemptName(int attempt) {
        return attempt == STOP_ATTEMPT ? "backstop" : "EA-" + attempt;
    }

    public String text() {
        final StringBuilder text = new StringBuilder();
        appendTo(text);
        return text.toString();
    }

    /** Appends {@link #text}, without allocation. */
    public void appendTo(StringBuilder to) {
        appendDigits(to.append(PREFIX), cell);
        appendDigits(to.append('-'), shardId);
        appendDigits(to.append('-'), orderId);
        appendDigits(to.append('-'), attempt);
        if (ownerId != NO_OWNER) {
            appendDigits(to.append('-'), ownerId);
        }
    }

    private static void appendDigits(StringBuilder to, long number) {
        if (number >= RADIX) {
            appendDigits(to, number / RADIX);
        }
        to.append(Character.forDigit((int) (number % RADIX), RADIX));
    }

    /** Whether an order with this name may be ours. */
    public static boolean isOurs(String text) {
        return find(text) != null;
    }

    /** @throws IllegalArgumentException for a name that is none of ours */
    public static ClientOrderId parse(String text) {
        final ClientOrderId found = find(text);
        if (found == null) {
            throw new IllegalArgumentException("not a Lockstep client order id: " + text);
        }
        return found;
    }

    /** Null if the text is not a Lockstep client order id. */
    public static @Nullable ClientOrderId find(String text) {
        final Matcher parts = MATCHER.get().reset(text);
        try {
            return parts.matches()
                    ? new ClientOrderId(
                            Integer.parseInt(text, parts.start(1), parts.end(1), RADIX),
                            Integer.parseInt(text, parts.start(2), parts.end(2), RADIX),
                            Long.parseLong(text, parts.start(3), parts.end(3), RADIX),
                            Integer.parseInt(text, parts.start(4), parts.end(4), RADIX),
                            parts.start(5) < 0 ? NO_OWNER : Integer.parseInt(text, parts.start(5), parts.end(5), RADIX))
                    : null;
        } catch (IllegalArgumentException e) {
            return null; // an order id or owner id out of range
        }
    }
}
