package io.lockstep.statemachine.story;

import io.lockstep.codecs.log.BotClaimEncoder;
import io.lockstep.codecs.log.BotDecisionEncoder;
import io.lockstep.codecs.log.CalculationAnsweredEncoder;
import io.lockstep.codecs.log.CalculationStatus;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.SignalReceivedEncoder;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.market.Venue;
import io.lockstep.statemachine.wire.BudgetMessages;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The lines of a story about bots, hooks, calculations and budgets. */
final class StoryBots {
    private static final Map<String, IntentKind> KINDS = Map.of(
            "position", IntentKind.TARGET_LOTS,
            "weight", IntentKind.TARGET_WEIGHT,
            "stop", IntentKind.STOP_LOSS,
            "trail", IntentKind.TRAILING_STOP,
            "take", IntentKind.TAKE_PROFIT,
            "buy", IntentKind.BUY_LIMIT,
            "sell", IntentKind.SELL_LIMIT,
            "cancel", IntentKind.CANCEL,
            "cancel-all", IntentKind.CANCEL_ALL);

    private final StoryWorld world;
    private final LogEncoder log;

    StoryBots(StoryWorld world) {
        this.world = world;
        log = world.log();
    }

    /** Returns whether the line is one of these. */
    boolean execute(String[] w) {
        switch (w[0]) {
            case "claim" ->
                send(
                        StoryWorld.OPERATOR,
                        log.begin(new BotClaimEncoder())
                                .strategyId(Integer.parseInt(w[1]))
                                .writerId(StoryWords.option(w, "writer", 1))
                                .previousEpoch(StoryWords.option(w, "after", 0)));
            case "decide" -> decide(String.join(" ", w).split(" \\| ", -1));
            case "signal" -> signal(w);
            case "bot-session" -> log.open(Integer.parseInt(w[1]), "BOT:bot-" + w[2]);
            case "answer" -> answer(w);
            case "grant" -> grant(w);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void send(int usualSession, MessageEncoderFlyweight message) {
        log.sendRaw(world.as(usualSession), MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    /** {@code decide 1 seq=1 at=100 words=2 bytes=12 | buy 0 5@98 key=1, stop 0 90, because 0 rsi 28.5}. */
    private void decide(String[] parts) {
        final String[] w = parts[0].split(" ", -1);
        final BotDecisionEncoder decision = log.begin(new BotDecisionEncoder())
                .strategyId(Integer.parseInt(w[1]))
                .epoch(StoryWords.option(w, "epoch", 1))
                .sequence(StoryWords.option(w, "seq", 1))
                .position(StoryWords.option(w, "at", 0))
                .eventTimeNs(log.timeNs() - StoryWords.option(w, "ageMs", 0) * 1_000_000)
                .checkpointBytes((int) StoryWords.option(w, "bytes", -1))
                .end(StoryWords.word(w, DecisionEnd.values(), DecisionEnd.COMMIT));
        final Map<Boolean, List<String[]>> calls = Stream.of(
                        parts.length == 1 ? new String[0] : parts[1].split(", ", -1))
                .map(call -> call.split(" ", -1))
                .collect(Collectors.partitioningBy(call -> call[0].equals("because")));
        final List<String[]> intents = calls.getOrDefault(false, List.of());
        final BotDecisionEncoder.IntentsEncoder intentGroup = decision.intentsCount(intents.size());
        for (String[] call : intents) {
            final String[] amount =
                    call.length > 2 && !call[2].startsWith("key") ? call[2].split("@", -1) : new String[] {"0"};
            intentGroup
                    .next()
                    .kind(KINDS.getOrDefault(call[0], StoryWords.word(call, IntentKind.values(), IntentKind.NULL_VAL)))
                    .shardId(Integer.parseInt(call[1]))
                    .value(Long.parseLong(amount[0]))
                    .priceTicks(amount.length > 1 ? Long.parseLong(amount[1]) : 0)
                    .key(StoryWords.option(call, "key", 0));
        }
        final List<String[]> reasons = calls.getOrDefault(true, List.of());
        final BotDecisionEncoder.ReasonsEncoder reasonGroup = decision.reasonsCount(reasons.size());
        for (String[] call : reasons) {
            reasonGroup
                    .next()
                    .shardId(Integer.parseInt(call[1]))
                    .hasValue((short) 1)
                    .value(bits(call[3]))
                    .label(call[2]);
        }
        final BotDecisionEncoder.CheckpointEncoder words =
                decision.checkpointCount((int) StoryWords.option(w, "words", 0));
        for (int i = 0; i < StoryWords.option(w, "words", 0); i++) {
            words.next().word(i + 1L);
        }
        send(StoryWorld.OPERATOR, decision);
    }

    /** {@code signal 1 0 5 atMs=1000 stop=90 take=120}: strategy, shard and position. */
    private void signal(String[] w) {
        log.send(
                world.as(StoryWorld.OPERATOR),
                log.begin(new SignalReceivedEncoder())
                        .strategyId(Integer.parseInt(w[1]))
                        .shardId(Integer.parseInt(w[2]))
                        .positionLots(Long.parseLong(w[3]))
                        .timeNs(StoryWords.option(w, "atMs", 0) * 1_000_000)
                        .stopTicks(StoryWords.option(w, "stop", 0))
                        .takeProfitTicks(StoryWords.option(w, "take", 0)));
    }

    /** {@code answer 1 0 7 OK 0.5}: strategy, calculation, request, status and results. */
    private void answer(String[] w) {
        final CalculationAnsweredEncoder answer = log.begin(new CalculationAnsweredEncoder())
                .strategyId(Integer.parseInt(w[1]))
                .calculationIndex(Integer.parseInt(w[2]))
                .requestId(Long.parseLong(w[3]))
                .status(CalculationStatus.valueOf(w[4]));
        final CalculationAnsweredEncoder.ResultsEncoder results = answer.resultsCount(w.length - 5);
        for (int i = 5; i < w.length; i++) {
            results.next().value(bits(w[i]));
        }
        send(StoryWorld.FEED, answer);
    }

    private static long bits(String number) {
        return Double.doubleToLongBits(Double.parseDouble(number));
    }

    /** {@code grant 0 epoch=1 accounts=0,1 BTC:1000 BINANCE_SPOT:2000 loss:50}. */
    private void grant(String[] w) {
        final BudgetLine[] lines = Arrays.stream(w)
                .filter(word -> word.contains(":"))
                .map(StoryBots::line)
                .toArray(BudgetLine[]::new);
        final int[] accounts = Arrays.stream(w)
                .filter(word -> word.startsWith("accounts="))
                .flatMap(word ->
                        Arrays.stream(word.substring("accounts=".length()).split(",")))
                .mapToInt(Integer::parseInt)
                .toArray();
        final long observedNs = world.host().state().clock().nowNs() - StoryWords.option(w, "ageMs", 0) * 1_000_000;
        final Grant grant = new Grant(StoryWords.option(w, "epoch", 1), observedNs, lines, accounts);
        log.sendRaw(
                world.as(StoryWorld.OPERATOR),
                BudgetMessages.encode(log.buffer(), Long.parseLong(w[1]), 5_000_000_000L, grant));
    }

    private static BudgetLine line(String word) {
        final String name = word.split(":")[0];
        final long units = Long.parseLong(word.split(":")[1]) * 100_000_000;
        if (name.contains("_")) {
            return new BudgetLine(BudgetKind.VENUE, name, BudgetLine.bit(Venue.valueOf(name)), units, 0, 0, units);
        }
        return new BudgetLine(
                name.equals("loss") ? BudgetKind.DAILY_LOSS : BudgetKind.ASSET, name, 0, units, 0, 0, units);
    }
}
