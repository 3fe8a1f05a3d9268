package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.face.Row;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the orders of one request came to, each by itself; told together when the last is known. */
final class Results {
    /** Takes them all. */
    interface Teller {
        /** @param code 0 where all went well, 1 where nothing did, 2 where some did */
        void tell(int code, List<Row> rows);
    }

    private final SortedMap<Integer, Row> rows = new TreeMap<>();
    private final int size;
    private final Teller teller;
    private int failed;

    Results(int size, Teller teller) {
        this.size = size;
        this.teller = teller;
    }

    /** @return tells them all where this is the last */
    Runnable done(int index, Row row) {
        rows.put(index, row.put("sCode", 0).put("sMsg", "").put("subCode", ""));
        return next();
    }

    Runnable failed(int index, Row row, VenueError error) {
        rows.put(
                index,
                row.put("sCode", error.code()).put("sMsg", error.message()).put("subCode", ""));
        failed++;
        return next();
    }

    private Runnable next() {
        if (rows.size() < size) {
            return () -> {};
        }
        final int code = failed == 0 ? 0 : failed == size ? 1 : 2;
        return () -> teller.tell(code, List.copyOf(rows.values()));
    }
}
