package io.lockstep.gatewayegress.venue.protocol;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a connection's messages as one sequence of JSON objects, because a new parser allocates more than the document that it reads.
 * The results and errors are those of {@link FlatJson#parse}. Not thread-safe.
 */
final class MessageParser {
    private final Writer discarded = Writer.nullWriter();
    private final Message message = new Message();
    private final List<FlatJson> single = new ArrayList<>();
    private JsonFlattener flattener = new JsonFlattener();
    private @Nullable JsonParser parser;

    /** The documents are valid until the next call. */
    List<FlatJson> parse(CharSequence text) throws IOException {
        final boolean hasBraces = !text.isEmpty() && text.charAt(0) == '{' && text.charAt(text.length() - 1) == '}';
        final FlatJson json = hasBraces ? readNext(text) : null;
        if (flattener.isFull()) {
            flattener = new JsonFlattener();
        }
        if (json == null) {
            return FlatJson.parse(text.toString());
        }
        single.clear();
        single.add(json);
        return single;
    }

    /** Null unless the text is exactly one object, or when the sequence has reached the parser's length limit. */
    private @Nullable FlatJson readNext(CharSequence text) {
        final JsonParser previous = parser;
        parser = null;
        message.set(text);
        try {
            final JsonParser current = previous == null ? FlatJson.parser(message) : previous;
            current.nextToken();
            final FlatJson json = flattener.read(current);
            if (!message.isRead() || current.releaseBuffered(discarded) > 0) {
                return null;
            }
            parser = current;
            return json;
        } catch (IOException _) {
            return null;
        }
    }

    private static final class Message extends Reader {
        private CharSequence text = "";
        private int position;

        void set(CharSequence next) {
            text = next;
            position = 0;
        }

        boolean isRead() {
            return position == text.length();
        }

        @Override
        public int read(char[] buffer, int offset, int length) {
            if (isRead()) {
                return -1;
            }
            final int count = Math.min(length, text.length() - position);
            text.getChars(position, position + count, buffer, offset);
            position += count;
            return count;
        }

        @Override
        public void close() {}
    }
}
