package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.BotClaimDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.BudgetGrantedDecoder;
import io.lockstep.codecs.log.CalculationAnsweredDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.AnomalyDecoder;
import io.lockstep.codecs.outbox.AnomalyKind;
import io.lockstep.codecs.outbox.BotCheckpointInfoDecoder;
import io.lockstep.codecs.outbox.BotLeaseChangedDecoder;
import io.lockstep.codecs.outbox.BotLeaseInfoDecoder;
import io.lockstep.codecs.outbox.CalculationEndedDecoder;
import io.lockstep.codecs.outbox.CalculationRequestedDecoder;
import io.lockstep.codecs.outbox.LeaseBudgetDecoder;
import io.lockstep.statemachine.engine.bot.DecisionEnd;
import io.lockstep.statemachine.engine.bot.DecisionPart;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Prints the messages about bots, calculations and budgets. */
final class ExternalText {
    private final Names names;

    ExternalText(Names names) {
        this.names = names;
    }

    /** For the messages of {@link ExternalDispatcher}. */
    LogLine input(DirectBuffer buffer, int offset, int length, MessageHeaderDecoder header) {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (header.templateId() == BudgetMessages.TEMPLATE_ID) {
            return BudgetMessages.text(new BudgetGrantedDecoder().wrapAndApplyHeader(buffer, offset, header));
        } else if (header.templateId() == BotClaimDecoder.TEMPLATE_ID) {
            final var m = new BotClaimDecoder().wrapAndApplyHeader(buffer, offset, header);
            return LogLine.other(
                    "BotClaim", "claim of bot " + names.strategy(m.strategyId()) + " after epoch " + m.previousEpoch());
        } else if (header.templateId() == BotDecisionDecoder.TEMPLATE_ID) {
            final DecisionView m = new DecisionView();
            return m.wrap(buffer, body, offset + length - body, header.blockLength(), header.version())
                    ? decision(m)
                    : LogLine.other("Malformed", "decision of a bot, incomplete");
        }
        final var m = new CalculationAnsweredDecoder().wrapAndApplyHeader(buffer, offset, header);
        final StringBuilder text = new StringBuilder(
                "response to request " + m.requestId() + " of " + names.strategy(m.strategyId()) + ": " + m.status());
        m.results().forEach(result -> text.append(' ').append(Double.longBitsToDouble(result.value())));
        return LogLine.other("CalculationAnswered", text.toString());
    }

    private LogLine decision(DecisionView m) {
        final List<String> parts = new ArrayList<>();
        for (int i = 0; i < m.intentCount(); i++) {
            if (i == 0 || !continuesTag(m, i)) {
                parts.add(intent(m, i));
            }
        }
        for (int i = 0; i < m.reasonCount(); i++) {
            parts.add((i == 0 ? "because " : "") + m.reason(i).text());
        }
        if (m.checkpointBytes() != DecisionPart.SAME_CHECKPOINT) {
            parts.add("checkpoint of " + m.checkpointBytes() + " bytes");
        }
        if (m.end() != DecisionEnd.COMMIT) {
            parts.add(m.end().name());
        }
        return new LogLine(
                "BotDecision",
                m.intentCount() == 0 ? LogLine.NO_SHARD : m.shardId(0),
                LogLine.NO_ORDER,
                "bot " + names.strategy(m.strategyId()) + " (epoch " + m.epoch() + ", message " + m.sequence()
                        + ") at position " + m.position() + ": "
                        + (parts.isEmpty() ? "heartbeat" : String.join(", ", parts)));
    }

    private String intent(DecisionView m, int i) {
        final int shard = m.shardId(i);
        final long value = m.value(i);
        final String on = " on " + names.shard(shard);
        return switch (m.kind(i)) {
            case HEDGE_TARGET ->
                "hedged target " + names.quantity(shard, value) + on + " against " + names.shard((int) m.key(i));
            case HEDGE_FILLS -> "hedge fills" + on + " with " + names.shard((int) m.key(i));
            case HEDGE_SETTING -> "hedge setting " + hedgeSetting(m.priceTicks(i)) + " " + value + on;
            case TARGET_LOTS -> "target " + names.quantity(shard, value) + on;
            case TARGET_WEIGHT -> "target weight " + Decimals.plain(value, -9) + on;
            case STOP_LOSS -> "stop-loss " + names.price(shard, value) + on;
            case TAKE_PROFIT -> "take-profit " + names.price(shard, value) + on;
            case TRAILING_STOP -> "trailing stop " + value + " ppm" + on;
            case BUY_LIMIT, SELL_LIMIT ->
                (m.kind(i) == IntentKind.BUY_LIMIT ? "buy " : "sell ") + names.quantity(shard, value) + "@"
                        + names.price(shard, m.priceTicks(i)) + on + " with key " + m.key(i);
            case CANCEL -> "cancel key " + m.key(i);
            case CANCEL_ALL -> "cancel all" + on;
            case CLEAR_RULES -> "reset trade rules";
            case MAX_POSITIONS -> "max open positions " + value;
            case COOLDOWN -> "cooldown " + seconds(value);
            case PROFIT_TARGET ->
                "profit target " + percent(value) + (m.key(i) == 0 ? "" : " after " + seconds(m.key(i)));
            case PAUSE_ENTRIES -> "pause entries for " + seconds(value) + on;
            case TRAILING_ACTIVATION -> "trail from " + names.price(shard, value) + on;
            case PARTIAL_EXIT -> "close " + percent(value) + on;
            case LEVERAGE -> TermsText.leverage(m.key(i) == 0 ? "CROSS" : "ISOLATED", (int) value) + on;
            case RESIZE -> "resize to " + names.quantity(shard, value) + on;
            case LIMIT_OR_CANCEL, LIMIT_OR_MARKET ->
                "limit " + names.price(shard, value) + " for " + seconds(m.key(i))
                        + (m.kind(i) == IntentKind.LIMIT_OR_MARKET ? " then market" : "") + on;
            case REPRICE ->
                "reprice to "
                        + (value == TradeRequest.BEST_BID
                                ? "the best bid"
                                : value == TradeRequest.BEST_ASK ? "the best ask" : names.price(shard, value))
                        + on;
            case TAG -> "tag \"" + tag(m, i) + "\"" + on;
        };
    }

    private static String seconds(long ns) {
        return Decimals.plain(ns, -9) + " s";
    }

    private static String percent(long ppm) {
        return Decimals.plain(ppm, -4) + "%";
    }

    private static boolean continuesTag(DecisionView m, int i) {
        return m.kind(i) == IntentKind.TAG && m.kind(i - 1) == IntentKind.TAG && m.key(i) > 0;
    }

    /** Joins the words of consecutive intents, without padding and control characters. */
    private static String tag(DecisionView m, int first) {
        final ByteBuffer words =
                ByteBuffer.allocate(m.intentCount() * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = first; i < m.intentCount() && (i == first || continuesTag(m, i)); i++) {
            words.putLong(m.value(i));
        }
        return new String(words.array(), StandardCharsets.UTF_8).replaceAll("\\p{Cc}", "");
    }

    /** Null for any other output. */
    @Nullable
    LogLine output(DirectBuffer buffer, int body, int templateId, int blockLength, int version) {
        return switch (templateId) {
            case BotLeaseChangedDecoder.TEMPLATE_ID -> {
                final var m = new BotLeaseChangedDecoder().wrap(buffer, body, blockLength, version);
                yield LogLine.other(
                        "BotLeaseChanged",
                        "bot " + names.strategy(m.strategyId()) + (m.isOnline() == 0 ? " offline" : " online")
                                + " in epoch " + m.epoch());
            }
            case BotLeaseInfoDecoder.TEMPLATE_ID -> {
                final var m = new BotLeaseInfoDecoder().wrap(buffer, body, blockLength, version);
                yield LogLine.other(
                        "BotLeaseInfo",
                        "lease of " + names.strategy(m.strategyId()) + ": epoch " + m.epoch() + ", message "
                                + m.sequence() + ", checkpoint of " + m.checkpointBytes() + " bytes at "
                                + m.position());
            }
            case BotCheckpointInfoDecoder.TEMPLATE_ID -> {
                final var m = new BotCheckpointInfoDecoder().wrap(buffer, body, blockLength, version);
                yield LogLine.other(
                        "BotCheckpointInfo",
                        "checkpoint: " + m.checkpoint().count() + " words from word " + m.firstWord());
            }
            case CalculationRequestedDecoder.TEMPLATE_ID ->
                requested(new CalculationRequestedDecoder().wrap(buffer, body, blockLength, version));
            case CalculationEndedDecoder.TEMPLATE_ID -> {
                final var m = new CalculationEndedDecoder().wrap(buffer, body, blockLength, version);
                yield new LogLine(
                        "CalculationEnded",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        request(m.strategyId(), m.requestId(), m.name(), m.shardId()) + " " + m.status() + " after "
                                + Unit.NANOSECONDS.format(m.elapsedNs()));
            }
            case LeaseBudgetDecoder.TEMPLATE_ID ->
                BudgetMessages.text(new LeaseBudgetDecoder().wrap(buffer, body, blockLength, version));
            case AnomalyDecoder.TEMPLATE_ID -> anomaly(new AnomalyDecoder().wrap(buffer, body, blockLength, version));
            default -> null;
        };
    }

    private LogLine requested(CalculationRequestedDecoder m) {
        final List<Double> inputs = new ArrayList<>();
        m.inputs().forEach(input -> inputs.add(Double.longBitsToDouble(input.value())));
        return new LogLine(
                "CalculationRequested",
                m.shardId(),
                LogLine.NO_ORDER,
                request(m.strategyId(), m.requestId(), m.name(), m.shardId()) + " of " + inputs + " within "
                        + Unit.NANOSECONDS.format(m.deadlineNs() - m.timeNs()));
    }

    private String request(int strategyId, long requestId, String name, int shardId) {
        return "request " + requestId + " of " + names.strategy(strategyId) + ": " + name
                + (shardId == LogLine.NO_SHARD ? "" : " on " + names.shard(shardId));
    }

    private @Nullable LogLine anomaly(AnomalyDecoder m) {
        if (m.kind() == AnomalyKind.BUDGET_EXPIRED) {
            return LogLine.other(
                    "Anomaly",
                    "anomaly BUDGET_EXPIRED: the firm's risk service has not renewed the budget, so only reducing orders pass");
        }
        final String detail = switch (m.kind()) {
            case BOT_OFFLINE -> "its heartbeat stopped, so its limit orders are cancelled; its exits stay";
            case STALE_SIGNAL -> "a signal was " + m.second() / 1_000_000 + " ms old, and was not traded";
            case CALCULATION_FAILED ->
                "a request ended " + io.lockstep.codecs.outbox.CalculationStatus.get((short) m.second());
            default -> null;
        };
        return detail == null
                ? null
                : new LogLine(
                        "Anomaly",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "anomaly " + m.kind() + " of " + names.strategy((int) m.first()) + ": " + detail);
    }

    private static String hedgeSetting(long index) {
        final HedgeSetting[] all = HedgeSetting.values();
        return index >= 0 && index < all.length ? all[(int) index].parameterName() : Long.toString(index);
    }
}
