package io.lockstep.python;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;

/** Collects the words and texts of a request. */
final class RecordWriter {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private int length;

    RecordWriter put(long word) {
        buffer.putLong(length, word, ByteOrder.LITTLE_ENDIAN);
        length += Long.BYTES;
        return this;
    }

    RecordWriter put(boolean flag) {
        return put(flag ? 1 : 0);
    }

    RecordWriter putText(String text) {
        return putText(text.getBytes(StandardCharsets.UTF_8));
    }

    RecordWriter putText(byte[] text) {
        return put(text.length).putRecords(Arrays.copyOf(text, Math.ceilDiv(text.length, Long.BYTES) * Long.BYTES));
    }

    RecordWriter putRecords(byte[] records) {
        buffer.putBytes(length, records);
        length += records.length;
        return this;
    }

    byte[] toArray() {
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    /** Returns what was written, and starts again. */
    byte[] take() {
        final byte[] records = toArray();
        length = 0;
        return records;
    }
}
