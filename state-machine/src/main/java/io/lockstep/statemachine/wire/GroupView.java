package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.GroupSizeEncodingDecoder;
import org.agrona.DirectBuffer;

/** Random access to a repeating group, after its bounds have been checked. */
final class GroupView {
    private final GroupSizeEncodingDecoder size = new GroupSizeEncodingDecoder();
    private int first;
    private int entryLength;
    private int count;

    /** Returns whether the whole group lies before {@code limit}, with entries of at least the given length. */
    boolean wrap(DirectBuffer buffer, int offset, int limit, int minEntryLength) {
        first = offset + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        if (first > limit) {
            return false;
        }
        entryLength = size.wrap(buffer, offset).blockLength();
        count = size.numInGroup();
        return entryLength >= minEntryLength && first + (long) count * entryLength <= limit;
    }

    int count() {
        return count;
    }

    int offset(int index) {
        return first + index * entryLength;
    }

    int end() {
        return offset(count);
    }
}
