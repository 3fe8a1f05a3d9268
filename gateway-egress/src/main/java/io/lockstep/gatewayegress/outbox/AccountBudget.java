package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.outbox.BudgetKind;
import io.lockstep.codecs.outbox.LeaseBudgetDecoder;
import java.util.ArrayList;
import java.util.List;

/**
 * The cell's share of the firm's limits, as the engine sends it to the holder of an account's lease.
 *
 * @param expiresNs 0 if the account may take no new risk
 */
public record AccountBudget(long expiresNs, List<Line> lines) {
    public static final AccountBudget NOT_REQUIRED = new AccountBudget(Long.MAX_VALUE, List.of());

    /**
     * A limit on gross exposure, in the firm's currency.
     *
     * @param venues bit N stands for the venue with the value N; 0 in the line of an asset
     * @param price of the asset; 0 if it is unknown
     */
    public record Line(String name, long venues, double max, double price) {
        public boolean covers(VenueShard shard) {
            return venues == 0
                    ? name.equals(shard.baseAsset())
                    : (venues >> shard.venue().value() & 1) != 0;
        }
    }

    static AccountBudget of(LeaseBudgetDecoder message) {
        final double one = 1e8;
        final List<Line> lines = new ArrayList<>();
        for (final LeaseBudgetDecoder.LinesDecoder line : message.lines()) {
            if (line.kind() == BudgetKind.ASSET || line.kind() == BudgetKind.VENUE) {
                lines.add(new Line(line.name(), line.venues(), line.maxUnits() / one, line.priceUnits() / one));
            }
        }
        return new AccountBudget(message.expiresNs(), List.copyOf(lines));
    }

    /** 0 for an asset without a limit of its own. */
    public double price(String asset) {
        for (final Line line : lines) {
            if (line.venues == 0 && line.name.equals(asset)) {
                return line.price;
            }
        }
        return 0;
    }
}
