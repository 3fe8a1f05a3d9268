package io.lockstep.statemachine.story;

import io.lockstep.codecs.TargetDigest;
import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.RiskStatusQueryEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.session.Role;

/** The lines of a story about behaviour levels, what there is, and commands that say whom they mean. */
final class StoryLevels {
    private static final int MEMBER = 9;

    private final StoryWorld world;
    private final LogEncoder log;

    StoryLevels(StoryWorld world) {
        this.world = world;
        log = world.log();
    }

    /** @return whether the line is one of these */
    boolean execute(String[] w) {
        switch (w[0]) {
            case "member" -> member(Integer.parseInt(w[1]), Integer.parseInt(w[2]));
            case "new-leader" -> log.newTerm(Levels.NEWEST);
            case "disk" -> disk(Integer.parseInt(w[1]), DiskSpace.valueOf(w[2]));
            case "log-loss" -> logLoss(w.length > 1 ? Integer.parseInt(w[1]) : MEMBER);
            case "lease-with" -> leaseWithHistory(w);
            case "raise" -> log.send(operator(), log.begin(log.levelRaised).level(Integer.parseInt(w[1])));
            case "directory" -> log.send(operator(), log.begin(log.directoryQuery));
            case "risk-status" -> log.send(operator(), log.begin(new RiskStatusQueryEncoder()));
            case "parameters" ->
                log.send(operator(), log.begin(log.parametersQuery).strategyId(Integer.parseInt(w[1])));
            case "units" ->
                log.send(
                        world.as(StoryWorld.FEED),
                        log.begin(log.instrumentQuery).instrumentId(Integer.parseInt(w[1])));
            case "meant" -> meant(w);
            case "submit-for-number" -> {
                w[0] = "submit";
                StoryOrders.encode(log.begin(log.submitOrders), w, log.timeNs());
                log.sendForResult(operator(), log.submitOrders);
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private int operator() {
        return world.as(StoryWorld.OPERATOR);
    }

    private void disk(int id, DiskSpace space) {
        final int length = 8
                + log.begin(log.diskReport)
                        .memberId(id)
                        .space((short) space.ordinal())
                        .encodedLength();
        log.sendRaw(MEMBER, length);
    }

    private void logLoss(int session) {
        log.sendRaw(session, 8 + log.begin(new LogLossReportEncoder()).encodedLength());
    }

    private void leaseWithHistory(String[] w) {
        log.send(
                world.as(StoryWorld.GATEWAY),
                log.begin(log.leaseRequest)
                        .supportsOwnerTags((short) StoryWords.option(w, "tags", 0))
                        .accountId(Integer.parseInt(w[1]))
                        .gatewayId(Integer.parseInt(w[2]))
                        .journalSinceNs(StoryWords.option(w, "journal", 1))
                        .highestSentOrderId(StoryWords.option(w, "highest", 0))
                        .lastSentOrderId(StoryWords.option(w, "last", 0))
                        .lastSentAttempt((int) StoryWords.option(w, "attempt", 0))
                        .unissuedOrderId(StoryWords.option(w, "unissued", 0)));
    }

    private void member(int id, int newestLevel) {
        if (world.host().state().sessions().role(MEMBER) == null) {
            world.open(MEMBER, Role.MEMBER);
        }
        final int length = 8
                + log.begin(log.stateReport)
                        .memberId(id)
                        .newestLevel(newestLevel)
                        .encodedLength();
        log.sendRaw(MEMBER, length);
    }

    /** {@code meant my-own pause 1}: the sender takes strategy 1 for {@code my-own}. */
    private void meant(String[] w) {
        final long target = TargetDigest.strategy(w[1]);
        final int id = Integer.parseInt(w[3]);
        switch (w[2]) {
            case "pause" ->
                log.send(
                        operator(),
                        log.begin(log.strategyCommand)
                                .strategyId(id)
                                .action(StrategyAction.PAUSE)
                                .target(target));
            case "set" ->
                log.send(
                        operator(),
                        log.begin(log.strategyParameterSet)
                                .strategyId(id)
                                .parameter(w[4])
                                .value(Long.parseLong(w[5]))
                                .target(target));
            case "halt" ->
                log.send(
                        operator(),
                        log.begin(log.tradingStateSet)
                                .scopeKind(Scope.STRATEGY)
                                .scopeId(id)
                                .state(TradingState.HALTED)
                                .target(target));
            default -> throw new IllegalArgumentException("no such line: " + String.join(" ", w));
        }
    }
}
