package io.lockstep.gatewayegress.venue.protocol;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a connection's messages as one sequence of JSON objects, because a new parser allocates more than the document that it reads.
 * The results and errors are those of {@link FlatJson#parse}. Not thread-safe.
 */
final class MessageParser {
    private final Writer discarded = Writer.nullWriter();
    private final Message message = new Message();
    private @Nullable JsonParser parser;

    List<FlatJson> parse(String text) throws IOException {
        final FlatJson json = text.startsWith("{") && text.endsWith("}") ? readNext(text) : null;
        return json == null ? FlatJson.parse(text) : List.of(json);
    }

    /** Null unless the text is exactly one object, or when the sequence has reached the parser's length limit. */
    private @Nullable FlatJson readNext(String text) {
        final JsonParser previous = parser;
        parser = null;
        message.set(text);
        try {
            final JsonParser current = previous == null ? FlatJson.parser(message) : previous;
            current.nextToken();
            final FlatJson json = FlatJson.read(current);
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
        private String text = "";
        private int position;

        void set(String next) {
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
