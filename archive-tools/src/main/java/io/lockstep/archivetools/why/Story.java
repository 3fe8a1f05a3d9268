package io.lockstep.archivetools.why;

import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What became of an order, or of the wish for one, and why. Prices, quantities and amounts are decimal numbers, exact; times are
 * nanoseconds since 1970.
 *
 * @param title what was wanted, and what it came to
 * @param quantityUnit such as "contracts of 0.01 BTC"; null if quantities are in coins
 * @param owner the strategy that wanted it, or "operator"
 * @param reason why it was refused or ended unfilled; null where nothing was wrong
 * @param endedNs 0 while it is open
 * @param cause null where the log's part that is there does not tell
 * @param strategy null where it was an operator's
 * @param checks each time that risk was asked, the first one first
 * @param way what happened, in its order: in the log, at the gateways and at the venue
 * @param hops where the time went
 * @param holes what should be known and is not
 */
public record Story(
        long orderId,
        String title,
        String shard,
        @Nullable String quantityUnit,
        String owner,
        String state,
        @Nullable String reason,
        long endedNs,
        @Nullable Cause cause,
        @Nullable Decider strategy,
        List<Review> checks,
        List<Attempt> attempts,
        List<Fill> fills,
        List<Step> way,
        List<Hop> hops,
        List<String> holes) {
    /**
     * The log's entry that led to it.
     *
     * @param before the log's position before it
     * @param position behind it
     * @param entry what it says
     * @param leader the member that led then; -1 is not known
     * @param books of the markets concerned
     */
    public record Cause(long before, long position, long timeNs, String entry, int leader, List<Market> books) {}

    /** A market just before the entry, and just behind it; null where nothing was known. */
    public record Market(
            String instrument,
            @Nullable String quantityUnit,
            @Nullable Quote before,
            @Nullable Quote after) {}

    /** @param ageNs since the last news of the market */
    public record Quote(String bid, String bidQuantity, String ask, String askQuantity, long ageNs) {}

    /**
     * Who decided.
     *
     * @param parameters as they were then, in the units that their names end with
     * @param variables what it remembers; what changed has two values
     * @param because what it said that it compared
     */
    public record Decider(
            String name,
            String kind,
            Map<String, String> parameters,
            List<Remembered> variables,
            List<Because> because) {}

    /** A variable before the decision and behind it. */
    public record Remembered(String name, long before, long after) {
        public boolean hasChanged() {
            return before != after;
        }
    }

    /** @param isReached whether the value is the threshold, or further from zero */
    public record Because(String name, String value, String threshold, boolean isReached) {
        /** The threshold of a portfolio strategy's signal includes its relation, as in "below 30". A log line has only a name. */
        static Because of(Signal signal) {
            final Relation relation = signal.relation();
            return relation == null
                    ? new Because(signal.name(), "", "", true)
                    : new Because(
                            signal.name(),
                            Relation.text(signal.value()),
                            relation.condition(signal.threshold()),
                            relation.holds(signal.value(), signal.threshold()));
        }

        public String sentence() {
            if (threshold.isEmpty()) {
                return value.isEmpty() ? name : name + " was " + value;
            }
            return name + " was " + value + ", threshold " + threshold;
        }
    }

    /** Risk was asked whether it may be sent. The check that refused comes first. */
    public record Review(long position, long timeNs, List<Checked> checks) {}

    /**
     * One check.
     *
     * @param scope whose limit it is
     * @param headroom what was left; negative is missing; null where the check is a matter of yes or no
     */
    public record Checked(
            String check,
            String scope,
            String observed,
            String allowed,
            @Nullable String headroom,
            boolean isPassed,
            String meaning) {}

    /**
     * What was sent to the venue, or was to be.
     *
     * @param number EA-1 is 1
     * @param name what the venue knows it by; "" where no journal tells
     * @param price 0 is at market
     * @param type how it was sent: LIMIT GTC POST_ONLY, say
     * @param gateway who held the account's lease when it was committed
     * @param venueOrderId 0 is not known
     * @param venueCode the venue's code where it refused it; 0 is none
     */
    public record Attempt(
            int number,
            String name,
            int account,
            int gateway,
            long epoch,
            String side,
            String quantity,
            String price,
            String type,
            String state,
            long venueOrderId,
            int venueCode) {}

    /**
     * A trade of it.
     *
     * @param postings to the ledger
     * @param position what was held behind it
     */
    public record Fill(
            long tradeId,
            int attempt,
            long logPosition,
            long timeNs,
            String quantity,
            String price,
            String liquidity,
            String fee,
            String postings,
            String position) {}

    /**
     * Something that happened.
     *
     * @param place "log", or the gateway whose journal has it
     * @param position of the log; 0 elsewhere
     * @param attempt that it is about; 0 is none
     */
    public record Step(long timeNs, String place, long position, int attempt, String text) {}

    /** From one place to the next: of two machines it is as good as their clocks agree. */
    public record Hop(int attempt, String name, long fromNs, long toNs) {
        public long lengthNs() {
            return toNs - fromNs;
        }
    }

    /** Whether nothing is missing. */
    public boolean isWhole() {
        return holes.isEmpty();
    }
}
