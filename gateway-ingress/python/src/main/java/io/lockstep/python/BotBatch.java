package io.lockstep.python;

/** Joins requests without a view into the steps of one, so that a bot can run ahead of a backtest's engine. */
public final class BotBatch {
    private final RecordWriter records = new RecordWriter();
    private boolean isEmpty = true;

    public void add(byte[] request) {
        if (isEmpty) {
            isEmpty = false;
            records.put(Protocol.READ_AHEAD);
        }
        records.putRecords(request).put(Protocol.STEP);
    }

    /** Returns the request, and starts the next batch. */
    public byte[] take() {
        isEmpty = true;
        return records.take();
    }
}
