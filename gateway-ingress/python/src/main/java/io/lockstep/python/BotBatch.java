package io.lockstep.python;

/** Joins requests without a view into the steps of one, so that a bot can run ahead of a backtest's engine. */
public final class BotBatch {
    private BotBatch() {}

    /** @param isPipelined whether each step will get a view, and have its own response */
    public static byte[] of(Iterable<byte[]> requests, boolean isPipelined) {
        final RecordWriter records = new RecordWriter().put(isPipelined ? Protocol.PIPELINE : Protocol.READ_AHEAD);
        requests.forEach(request -> records.putRecords(request).put(Protocol.STEP));
        return records.take();
    }
}
