package io.lockstep.archivetools.why;

import io.lockstep.archivetools.why.Story.Because;
import io.lockstep.archivetools.why.Story.Cause;
import io.lockstep.archivetools.why.Story.Decider;
import io.lockstep.archivetools.why.Story.Fill;
import io.lockstep.archivetools.why.Story.Hop;
import io.lockstep.archivetools.why.Story.Review;
import io.lockstep.archivetools.why.Story.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What is learnt of an order, bit by bit. */
final class StoryBuilder {
    private static final String NOT_SENT = "NOT_SENT";

    final long orderId;
    int shardId;
    int strategyId;
    String shard = "";
    String owner = "";
    String terms = "";
    private String latestTerms = "";
    private String amendment = "";
    String state = "";
    String filled = "";

    @Nullable
    String reason;

    @Nullable
    String quantityUnit;

    /** The log's positions before and behind the entry that led to it; -1 is not known. */
    long causeBefore = -1;

    long causePosition = -1;

    @Nullable
    Cause cause;

    @Nullable
    Decider decider;

    final List<Because> because = new ArrayList<>();
    final List<Review> reviews = new ArrayList<>();
    final Map<Integer, AttemptBuilder> attempts = new TreeMap<>();
    final List<Fill> fills = new ArrayList<>();
    final List<Step> way = new ArrayList<>();
    final List<String> holes = new ArrayList<>();
    long endedNs;

    StoryBuilder(long orderId) {
        this.orderId = orderId;
    }

    AttemptBuilder attempt(int number) {
        return attempts.computeIfAbsent(number, AttemptBuilder::new);
    }

    /** What should be there and is not. */
    private void findHoles(String journals) {
        if (cause == null) {
            holes.add("its cause precedes the available part of the log");
        }
        for (final AttemptBuilder attempt : attempts.values()) {
            final boolean mayBeSilent = attempt.state.equals(NOT_SENT) || attempt.state.equals("PENDING");
            if (!attempt.isSent() && !mayBeSilent) {
                holes.add("EA-" + attempt.number + ": the request to the venue is in no wire journal: " + journals);
            } else if (!attempt.isAnswered() && !mayBeSilent && !attempt.state.equals("IN_DOUBT")) {
                holes.add("EA-" + attempt.number + ": the venue's response is in no wire journal: " + journals);
            }
        }
        for (final Fill fill : fills) {
            if (fill.postings().isEmpty() || fill.position().isEmpty()) {
                holes.add("trade " + fill.tradeId() + ": the ledger has no postings for it");
            }
        }
    }

    Story build(String journals) {
        findHoles(journals);
        way.sort(Comparator.comparingLong(Step::timeNs));
        final List<Hop> hops = new ArrayList<>();
        attempts.values().forEach(attempt -> hops.addAll(attempt.hops()));
        return new Story(
                orderId,
                title(),
                shard,
                quantityUnit,
                owner,
                state,
                reason,
                endedNs,
                cause,
                decider,
                reviews,
                attempts.values().stream().map(AttemptBuilder::build).toList(),
                fills,
                way,
                hops,
                holes);
    }

    /** Records quantity and price. Only a manual order's changes are amendments; a strategy requotes all the time. */
    void onTerms(String quantityAndPrice, boolean isManual) {
        if (isManual && !latestTerms.isEmpty() && !latestTerms.equals(quantityAndPrice)) {
            amendment = ", amended to " + quantityAndPrice;
        }
        latestTerms = quantityAndPrice;
    }

    private String title() {
        return "order " + orderId + ": " + terms + amendment + ", " + state
                + (filled.isEmpty() ? "" : ", filled " + Quantities.text(filled, quantityUnit))
                + (reason == null ? "" : ", " + reason);
    }
}
