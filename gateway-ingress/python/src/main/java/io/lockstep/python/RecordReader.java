package io.lockstep.python;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads the words and texts of a response. The bot's code shares a process with their writer, so all are checked. */
final class RecordReader {
    private final ByteBuffer buffer;

    RecordReader(byte[] records) {
        buffer = ByteBuffer.wrap(records).order(ByteOrder.LITTLE_ENDIAN);
    }

    boolean hasRemaining() {
        return buffer.hasRemaining();
    }

    long word() throws BotException {
        if (buffer.remaining() < Long.BYTES) {
            throw BotException.malformed("a record is incomplete");
        }
        return buffer.getLong();
    }

    int within(String name, int min, int max) throws BotException {
        final long value = word();
        if (value < min || value > max) {
            throw BotException.malformed(name + " must be from " + min + " to " + max + ", but is " + value);
        }
        return (int) value;
    }

    byte[] bytes() throws BotException {
        final byte[] bytes = new byte[within("a text's length", 0, (buffer.remaining() - Long.BYTES) & -Long.BYTES)];
        buffer.get(bytes);
        buffer.position(buffer.position() + (-bytes.length & (Long.BYTES - 1)));
        return bytes;
    }

    String text() throws BotException {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    List<String> texts(String countName, int max) throws BotException {
        final List<String> texts = new ArrayList<>();
        for (int i = within(countName, 0, max); i > 0; i--) {
            texts.add(text());
        }
        return texts;
    }
}
