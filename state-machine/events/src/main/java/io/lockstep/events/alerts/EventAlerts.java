package io.lockstep.events.alerts;

import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.events.Anomaly;
import io.lockstep.events.DifferenceFound;
import io.lockstep.events.Fill;
import io.lockstep.events.InputResult;
import io.lockstep.events.NewTerm;
import io.lockstep.events.ShardRef;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Words the alerts that come from an event, and not from the engine's state. */
final class EventAlerts {
    private final EventContext context;
    private final ScopeLabels labels;

    EventAlerts(EventContext context) {
        this.context = context;
        labels = new ScopeLabels(context);
    }

    Alert fill(Fill fill) {
        final StrategyRef strategy = fill.strategy();
        final QuantityUnit unit = Names.spec(
                        context.state().shards().get(fill.shard().id()).instrument())
                .quantityUnit();
        final String source = fill.origin() != FillOrigin.ORDER
                ? "The venue's " + words(fill.origin())
                : fill.orderId() == 0
                        ? "An order that this cell did not place"
                        : "Order " + fill.orderId() + (strategy == null ? "" : " of " + strategy.name());
        return new Alert(
                Topic.FILL,
                fill.shard().name() + "/" + fill.tradeId(),
                Severity.INFO,
                labels.of(
                        labels.shards(Scope.SHARD, fill.shard().id()),
                        slot -> strategy != null && slot.strategyId() == strategy.id()),
                (fill.side() == Side.BUY ? "Bought " : "Sold ")
                        + unit.text(fill.quantity().stripTrailingZeros()) + " at " + plain(fill.price()) + " on "
                        + fill.shard().name(),
                source + ". Fee " + DisplayAmounts.of(fill.fee(), fill.feeAsset()) + " " + fill.feeAsset()
                        + ", realised PnL "
                        + DisplayAmounts.of(
                                fill.realisedPnl(), fill.shard().instrument().settleAsset()) + " "
                        + fill.shard().instrument().settleAsset() + ".");
    }

    static Alert election(NewTerm term, String leaderAddress) {
        return new Alert(
                Topic.LEADER_CHANGE,
                Long.toString(term.termId()),
                Severity.WARNING,
                List.of(),
                "Member " + term.leaderMemberId() + " was elected leader",
                "Leadership term " + term.termId() + " has begun. Check that all members are running." + leaderAddress);
    }

    /** Its sender does not repeat it, so a position may stay open. */
    static Optional<Alert> rejectedSignal(InputResult result) {
        return Optional.ofNullable(result.reason())
                .filter(_ -> result.messageType().equals("SignalReceived"))
                .map(reason -> new Alert(
                        Topic.SIGNAL_REJECTED,
                        Long.toString(result.position()),
                        Severity.WARNING,
                        List.of(),
                        "A webhook signal was rejected: " + words(reason),
                        "Rejected " + result.text() + ". Reason: " + reason.meaning()
                                + ". Check the hook's position."));
    }

    Alert anomaly(Anomaly anomaly) {
        final ShardRef shard = anomaly.shard();
        return new Alert(
                Topic.ANOMALY,
                anomaly.kind() + (shard == null ? "" : "/" + shard.name()),
                Severity.WARNING,
                shard == null ? List.of() : labels.of(Scope.SHARD, shard.id()),
                "Anomaly" + (shard == null ? "" : " on " + shard.name()) + ": " + words(anomaly.kind()),
                "The log has at position " + anomaly.position() + ": " + anomaly.text());
    }

    Alert difference(DifferenceFound found) {
        final ShardRef shard = found.shard();
        return new Alert(
                Topic.LEDGER_DIFFERENCE,
                shard == null ? "account-" + found.account() + "/" + found.asset() : shard.name(),
                Severity.CRITICAL,
                shard == null ? labels.of(Scope.ACCOUNT, found.account()) : labels.of(Scope.SHARD, shard.id()),
                "Ledger difference in "
                        + (shard == null
                                ? "the " + found.asset() + " wallet of account " + found.account()
                                : "the position of " + shard.name()),
                "The ledger has " + plain(found.ledgerAmount()) + " " + found.asset() + ", but the venue reports "
                        + plain(found.venueAmount()) + " " + found.asset()
                        + ". See ops/runbooks/ledger-difference.md.");
    }

    /** A difference halts its shards, and counts as resolved when none of them is halted any more. */
    boolean isUnresolved(Alert difference) {
        return labels.shards().stream()
                .anyMatch(shard -> shard.scope().state() == TradingState.HALTED
                        && difference.scopes().contains(labels.label(shard)));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
