package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.BotCheckpointInfoEncoder;
import io.lockstep.codecs.outbox.BotLeaseChangedEncoder;
import io.lockstep.codecs.outbox.BotLeaseInfoEncoder;
import io.lockstep.codecs.outbox.BudgetKind;
import io.lockstep.codecs.outbox.CalculationEndedEncoder;
import io.lockstep.codecs.outbox.CalculationRequestedEncoder;
import io.lockstep.codecs.outbox.LeaseBudgetEncoder;
import io.lockstep.statemachine.engine.ExternalOutputs;
import io.lockstep.statemachine.engine.bot.BotCheckpoint;
import io.lockstep.statemachine.engine.bot.BotLease;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.CalculationStatus;
import io.lockstep.statemachine.engine.outbox.Account;

/** Encodes the outputs about bots, calculations and budgets. */
abstract class ExternalEncoder extends LedgerEncoder implements ExternalOutputs {
    private static final int WORDS_PER_MESSAGE = 100;

    private final BotLeaseChangedEncoder leaseChanged = new BotLeaseChangedEncoder();
    private final BotLeaseInfoEncoder leaseInfo = new BotLeaseInfoEncoder();
    private final BotCheckpointInfoEncoder checkpointInfo = new BotCheckpointInfoEncoder();
    private final CalculationRequestedEncoder requested = new CalculationRequestedEncoder();
    private final CalculationEndedEncoder ended = new CalculationEndedEncoder();
    private final LeaseBudgetEncoder leaseBudget = new LeaseBudgetEncoder();

    ExternalEncoder(OutputChain chain, OutputSink sink) {
        super(chain, sink);
    }

    @Override
    public void botLeaseChanged(int strategyId, BotLease lease) {
        leaseChanged
                .wrapAndApplyHeader(buffer, 0, header)
                .strategyId(strategyId)
                .epoch(lease.epoch())
                .isOnline(flag(lease.isOnline()));
        say(OutputSink.EVENT, leaseChanged.encodedLength());
    }

    private static short flag(boolean isSet) {
        return (short) (isSet ? 1 : 0);
    }

    @Override
    public void botLeaseInfo(long sessionId, int strategyId, BotStrategy bot) {
        leaseInfo
                .wrapAndApplyHeader(buffer, 0, header)
                .strategyId(strategyId)
                .epoch(bot.lease().epoch())
                .writerId(bot.lease().writerId())
                .sequence(bot.lease().sequence())
                .position(bot.checkpoint().position())
                .checkpointBytes(bot.checkpoint().bytes())
                .isOnline(flag(bot.lease().isOnline()));
        say(sessionId, leaseInfo.encodedLength());
    }

    @Override
    public void botCheckpointInfo(long sessionId, BotCheckpoint checkpoint) {
        final int total = BotCheckpoint.wordsFor(checkpoint.bytes());
        for (int first = 0; first < total; first += WORDS_PER_MESSAGE) {
            final int count = Math.min(WORDS_PER_MESSAGE, total - first);
            final BotCheckpointInfoEncoder.CheckpointEncoder words = checkpointInfo
                    .wrapAndApplyHeader(buffer, 0, header)
                    .firstWord(first)
                    .checkpointCount(count);
            for (int i = 0; i < count; i++) {
                words.next().word(checkpoint.word(first + i));
            }
            say(sessionId, checkpointInfo.encodedLength());
        }
    }

    @Override
    public void calculationRequested(int strategyId, CalculationSlot calculation, long[] inputBits, int count) {
        final CalculationRequestedEncoder.InputsEncoder inputs = requested
                .wrapAndApplyHeader(buffer, 0, header)
                .strategyId(strategyId)
                .calculationIndex(calculation.index())
                .requestId(calculation.requestId())
                .shardId(calculation.shardId())
                .timeNs(calculation.requestedNs())
                .deadlineNs(calculation.deadlineNs())
                .name(calculation.name())
                .inputsCount(count);
        for (int i = 0; i < count; i++) {
            inputs.next().value(inputBits[i]);
        }
        say(OutputSink.EVENT, requested.encodedLength());
    }

    @Override
    public void calculationEnded(
            int strategyId, CalculationSlot calculation, long requestId, CalculationStatus status, long elapsedNs) {
        ended.wrapAndApplyHeader(buffer, 0, header)
                .strategyId(strategyId)
                .calculationIndex(calculation.index())
                .requestId(requestId)
                .shardId(calculation.shardId())
                .status(io.lockstep.codecs.outbox.CalculationStatus.get(WireEnums.code(status)))
                .elapsedNs(elapsedNs)
                .name(calculation.name());
        say(OutputSink.EVENT, ended.encodedLength());
    }

    @Override
    public void leaseBudget(Account account, Budget budget) {
        final BudgetLine[] lines = budget.grant().lines();
        final int count = budget.isRequired() ? lines.length : 0;
        final LeaseBudgetEncoder.LinesEncoder group = leaseBudget
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .expiresNs(budget.expiresNs(account.accountId()))
                .linesCount(count);
        for (int i = 0; i < count; i++) {
            group.next()
                    .kind(BudgetKind.get(WireEnums.code(lines[i].kind())))
                    .name(lines[i].name())
                    .venues(lines[i].venues())
                    .maxUnits(lines[i].units() + lines[i].unmanagedUnits())
                    .priceUnits(lines[i].priceUnits());
        }
        say(account.holderSessionId(), leaseBudget.encodedLength());
    }
}
