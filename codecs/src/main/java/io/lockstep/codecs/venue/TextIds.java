package io.lockstep.codecs.venue;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;

/** Maps a venue's ids, such as UUIDs, to the positive 64-bit numbers of the log. Logs contain the results, so this must never change. */
public final class TextIds {
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}|[1-8][0-9]{18}");

    private TextIds() {}

    /** A decimal id keeps its value. Any other becomes 63 bits of its name-based UUID. */
    public static long number(String id) {
        if (NUMBER.matcher(id).matches()) {
            return Long.parseLong(id);
        }
        final UUID hash = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
        return Math.max(1, (hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) & Long.MAX_VALUE);
    }
}
