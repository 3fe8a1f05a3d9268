package io.lockstep.edge.view;

import io.lockstep.events.Cursor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A channel's cursor as clients see it: {@code POSITION.INDEX}, followed by {@code .HISTORY} once the cell has had a recovery.
 *
 * @param historyId see {@link CellHistory#historyId}
 */
public record ResumeToken(Cursor cursor, long historyId) {
    private static final Pattern FORM =
            Pattern.compile("([0-9]{1,18})(?:\\.([0-9]{1,8}|" + Cursor.END_OF_ENTRY + ")(?:\\.([0-9]{1,18}))?)?");

    /** Null for malformed text. A position alone follows all events of its entry. */
    public static @Nullable ResumeToken parse(String text) {
        final Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            return null;
        }
        final int index = matcher.group(2) == null ? Cursor.END_OF_ENTRY : Integer.parseInt(matcher.group(2));
        return new ResumeToken(
                new Cursor(Long.parseLong(matcher.group(1)), index),
                matcher.group(3) == null ? 0 : Long.parseLong(matcher.group(3)));
    }

    @Override
    public String toString() {
        return historyId == 0 ? cursor.toString() : cursor.position() + "." + cursor.index() + "." + historyId;
    }
}
