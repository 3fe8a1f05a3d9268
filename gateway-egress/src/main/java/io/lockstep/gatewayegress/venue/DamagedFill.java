package io.lockstep.gatewayegress.venue;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.Map;

/**
 * A listed fill with one unreadable field that the ledger does not need, or that its order's report supplies.
 *
 * @param trade its quantity is 0 if that is the field
 */
public record DamagedFill(String symbol, VenueTrade trade) {
    /** A valid quantity that is read as 0 lots. */
    public static final String NO_QUANTITY = "0." + "0".repeat(29) + "1";

    /** The row is skipped like any unreadable one, and the listener also gets the rest of it. */
    static final class Found extends IOException {
        private static final long serialVersionUID = 1;

        final transient DamagedFill fill;

        private Found(IOException cause, DamagedFill fill) {
            super(cause.getMessage(), cause);
            this.fill = fill;
        }
    }

    /** @param neutralValues by the name of each such field */
    public static VenueTrade read(
            FlatJson json,
            String p,
            VenueShard shard,
            Map<String, String> neutralValues,
            FlatJson.Element<VenueTrade> row)
            throws IOException {
        try {
            return row.read(json, p);
        } catch (IOException e) {
            for (final Map.Entry<String, String> field : neutralValues.entrySet()) {
                final VenueTrade trade;
                try {
                    trade = row.read(json.with(p, field.getKey(), field.getValue()), p);
                } catch (IOException _) {
                    continue; // another field is unreadable
                }
                throw new Found(e, new DamagedFill(shard.symbol(), trade));
            }
            throw e;
        }
    }
}
