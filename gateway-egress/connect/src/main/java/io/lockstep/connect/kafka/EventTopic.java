package io.lockstep.connect.kafka;

import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.BalanceUpdated;
import io.lockstep.events.Bar;
import io.lockstep.events.Decision;
import io.lockstep.events.DifferenceFound;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.ExecutionReported;
import io.lockstep.events.Fill;
import io.lockstep.events.MarketTrade;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.ParameterChanged;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.Quote;
import io.lockstep.events.StrategyChanged;

/** The topics of events. A topic's version changes only if a field is removed or changes its meaning. */
public enum EventTopic {
    ORDER("evt.trading.order.v1"),
    FILL("evt.trading.fill.v1"),
    DECISION("evt.trading.decision.v1"),
    POSITION("evt.trading.position.v1"),
    STRATEGY("evt.trading.strategy.v1"),
    COMMAND("evt.trading.command.v1"),
    STATUS("evt.trading.status.v1"),
    POSTING("evt.ledger.posting.v1"),
    BALANCE("evt.ledger.balance.v1"),
    DIFFERENCE("evt.ledger.difference.v1"),
    TRADING_STATE("evt.risk.state.v1"),
    LIMIT("evt.risk.limit.v1"),
    APPROVAL("evt.risk.approval.v1"),
    ANOMALY("evt.risk.anomaly.v1"),
    PLACE("cmd.venue.place.v1"),
    EXECUTION_REPORT("evt.venue.execution.report.v1"),
    QUOTE("evt.market.quote.v1"),
    MARKET_TRADE("evt.market.trade.v1"),
    BAR("evt.market.bar.v1");

    private final String topicName;

    EventTopic(String topicName) {
        this.topicName = topicName;
    }

    /** Without the prefix. */
    public String topicName() {
        return topicName;
    }

    public static EventTopic of(EventKind kind) {
        return switch (kind) {
            case ORDER_UPDATED, ORDER_REJECTED, ATTEMPT_UPDATED, ATTEMPT_REQUESTED -> ORDER;
            case FILL -> FILL;
            case DECISION -> DECISION;
            case POSITION_UPDATED -> POSITION;
            case STRATEGY_CHANGED, PARAMETER_CHANGED -> STRATEGY;
            case INPUT_RESULT -> COMMAND;
            case POSTING -> POSTING;
            case BALANCE_UPDATED -> BALANCE;
            case DIFFERENCE_FOUND -> DIFFERENCE;
            case TRADING_STATE_CHANGED -> TRADING_STATE;
            case RISK_LIMIT_CHANGED -> LIMIT;
            case CHANGE_PROPOSED, CHANGE_RESOLVED -> APPROVAL;
            case ANOMALY -> ANOMALY;
            case ATTEMPT_SENT -> PLACE;
            case EXECUTION_REPORTED -> EXECUTION_REPORT;
            case QUOTE -> QUOTE;
            case MARKET_TRADE -> MARKET_TRADE;
            case BAR -> BAR;
            default -> STATUS;
        };
    }

    /** Records with the same key share a partition, and so keep their order. */
    static String key(Event event) {
        return switch (event) {
            case OrderUpdated order -> Long.toString(order.orderId());
            case OrderRejected order -> Long.toString(order.orderId());
            case AttemptSent attempt -> Long.toString(attempt.orderId());
            case AttemptUpdated attempt -> Long.toString(attempt.orderId());
            case AttemptRequested attempt -> Long.toString(attempt.orderId());
            case ExecutionReported report -> Long.toString(report.orderId());
            case Fill fill -> Long.toString(fill.orderId());
            case Decision decision -> Long.toString(decision.orderId());
            case PositionUpdated position -> position.shard().name();
            case StrategyChanged change -> change.strategy().name();
            case ParameterChanged change -> change.strategy().name();
            case Posting posting -> Integer.toString(posting.account());
            case BalanceUpdated balance -> Integer.toString(balance.account());
            case DifferenceFound difference -> Integer.toString(difference.account());
            case Quote quote -> quote.instrument().name();
            case MarketTrade trade -> trade.instrument().name();
            case Bar bar -> bar.instrument().name();
            default -> "cell";
        };
    }
}
