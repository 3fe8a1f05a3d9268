package io.lockstep.backtest.result;

import java.util.Arrays;

/** The values that one strategy passed to {@code because} in its latest callback. They explain the orders of that instant. */
final class Explanation {
    private String[] names = new String[8];
    private long[] values = new long[8];
    private int size;
    private long timeNs;
    private boolean isComplete;

    void add(long nowNs, String name, long value) {
        if (isComplete || nowNs != timeNs) {
            size = 0;
            timeNs = nowNs;
            isComplete = false;
        }
        if (size == names.length) {
            names = Arrays.copyOf(names, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
        }
        names[size] = name;
        values[size++] = value;
    }

    /** The callback has returned: the next value starts a new explanation. */
    void complete() {
        isComplete = true;
    }

    /** Empty if the strategy gave no reason at this time. */
    String firstName(long nowNs) {
        return nowNs == timeNs && size > 0 ? names[0] : "";
    }

    /** Appends nothing if the strategy gave no reason at this time. */
    void appendTo(StringBuilder text, long nowNs) {
        for (int i = 0; nowNs == timeNs && i < size; i++) {
            text.append(i == 0 ? "" : ", ").append(names[i]).append(' ').append(values[i]);
        }
    }
}
