package io.lockstep.simulation.month;

import io.lockstep.cell.Harness;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.input.LogInput;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.simulation.world.CommandText;
import io.lockstep.simulation.world.VirtualTime;
import java.math.BigDecimal;
import java.util.List;

/** Two operators, whose commands pass through the real command layer. The second approves what needs it. */
public final class Operators {
    private static final BigDecimal WALLET = BigDecimal.valueOf(StrictExchange.WALLET_USDT);
    private static final boolean IS_STRICT = Harness.SIMULATION.isStrict();
    private static final CellConfig.Limits LIMITS = Harness.SIMULATION.pairLimits(WALLET);
    private static final List<SetLimit> CELL_LIMITS =
            List.copyOf(Harness.SIMULATION.cellLimits(WALLET).values());

    private final MonthLog log;
    private final MonthLog.Session operator;
    private final MonthLog.Session approver;
    private final CommandValidator validator;

    public Operators(MonthLog log, VirtualTime time) {
        this.log = log;
        operator = log.open("OPERATOR:one", 2);
        approver = log.open("OPERATOR:two", 3);
        validator = new CommandValidator(new EngineQueries(log), Conventions.JSON.strict(IS_STRICT), time::nowNs);
    }

    public void setCellLimits() {
        CELL_LIMITS.forEach(this::command);
    }

    /** With the limits of {@code init}, on the instrument with the same id. */
    public void addShard(int id, int accountId) {
        command(DefineShard.class, "id=" + id + " account=" + accountId + " instrument=" + id);
        command(new SetShardLimits(
                Integer.toString(id),
                LIMITS.maxOrder(),
                LIMITS.maxOrderNotional(),
                LIMITS.priceCollarPpm() + "ppm",
                LIMITS.maxPosition(),
                Long.toString(LIMITS.maxOrders()),
                LIMITS.windowNs() + "ns",
                LIMITS.staleAfterNs() + "ns",
                LIMITS.placeWithinNs() + "ns"));
        command(SetLimit.class, "limit=GROSS_EXPOSURE_UNITS shard=" + id + " value=" + LIMITS.maxPositionNotional());
    }

    public void command(Class<? extends OperatorCommand> type, String arguments) {
        command(CommandText.parse(type, arguments));
    }

    /** @throws IllegalStateException if the engine rejects it */
    public void command(OperatorCommand command) {
        final RejectReason reason = attempt(command);
        MonthCell.require(reason == RejectReason.NONE, command + " was rejected with " + reason);
    }

    public RejectReason attempt(OperatorCommand command) {
        log.note(command.toString().replaceAll(", \\w+=(null|false)", ""));
        return send(validator.validate(command).input());
    }

    public RejectReason send(LogInput input) {
        final RejectReason reason = operator.send(input);
        return reason != RejectReason.SECOND_PERSON
                ? reason
                : approver.send(validator
                        .validate(new DecideChange(log.state().changes().lastChangeId(), DecideChange.Decision.APPROVE))
                        .input());
    }
}
