package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.TradeCloseRequestedEncoder;
import io.lockstep.codecs.log.TradeStopSetEncoder;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.SetStop;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.portfolio.Owner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates the commands on one owner's position. The engine sizes their orders, because the position can change in transit. */
final class TradeValidator {
    private final CellQueries cell;
    private final Arguments arguments;
    private final Directory directory;

    TradeValidator(CellQueries cell, Arguments arguments) {
        this.cell = cell;
        this.arguments = arguments;
        directory = cell.directory();
    }

    ValidCommand setStop(SetStop set) {
        final Directory.Shard shard = shard(set.shard());
        final int ownerId = directory.ownerId(set.owner());
        final long ticks = arguments.positiveOrAbsent("price", set.price(), shard.prices());
        final String trade = name(shard, set.owner());
        return command(
                        writer -> writer.begin(new TradeStopSetEncoder())
                                .shardId(shard.id())
                                .strategyId(ownerId)
                                .stopTicks(ticks)
                                .target(shard.digest()),
                        "stop of " + trade,
                        "the stop of " + trade + " is " + shard.prices().format(ticks))
                .withRemedy(
                        RejectReason.TRIGGER_PRICE,
                        "The stop of a long position must be below the market, and that of a short position above it.");
    }

    ValidCommand close(CloseTrade close) {
        final Directory.Shard shard = shard(close.shard());
        final int ownerId = directory.ownerId(close.owner());
        final String part = Objects.requireNonNullElse(close.quantity(), "100%").strip();
        final long ppm = part.endsWith("%") ? arguments.parse("quantity", part, Unit.PPM, 1, Money.PPM) : 0;
        final long lots = ppm == 0 ? arguments.positiveOrAbsent("quantity", part, shard.quantities()) : 0;
        OrderValidator.requireClosable(cell, shard, close.force());
        final String subject =
                "closing " + (ppm == 0 ? shard.quantityText(lots) : part) + " of " + name(shard, close.owner());
        return command(
                        writer -> writer.begin(new TradeCloseRequestedEncoder())
                                .shardId(shard.id())
                                .strategyId(ownerId)
                                .quantityLots(lots)
                                .fractionPpm(ppm)
                                .target(shard.digest()),
                        subject,
                        subject + " at market")
                .withRemedy(RejectReason.INVALID_VALUE, "The quantity must not exceed the owner's position.")
                .withRemedy(
                        RejectReason.QUANTITY_BELOW_MINIMUM,
                        "Both the closed part and the rest must reach the venue's minimum order.");
    }

    /** Closes the owners of a flat net position against each other. */
    static ValidCommand cross(Directory.Shard shard) {
        return ValidCommand.of(
                        writer -> writer.begin(new TradeCloseRequestedEncoder())
                                .shardId(shard.id())
                                .strategyId(Owner.ANY)
                                .fractionPpm(Money.PPM)
                                .target(shard.digest()),
                        "closing " + shard.name(),
                        shard.name() + ": the owners' positions offset each other, and were closed without an order")
                .withRemedy(RejectReason.REDUCE_ONLY, "The position has changed. Close it again.");
    }

    private Directory.Shard shard(String name) {
        if (directory.level() < Behaviour.TRADE_MANAGEMENT.level()) {
            throw Arguments.needsLevel("managing a trade", Behaviour.TRADE_MANAGEMENT.level(), directory);
        }
        return directory.shard(name);
    }

    /** Without an owner, the engine chooses between the operator and a tick strategy. */
    private static String name(Directory.Shard shard, @Nullable String owner) {
        return "the trade on " + shard.name() + (owner == null ? "" : " (" + owner + ")");
    }

    private static ValidCommand command(LogInput input, String subject, String summary) {
        return ValidCommand.of(input, subject, summary)
                .withRemedy(
                        RejectReason.UNKNOWN_STRATEGY,
                        "Name a strategy or bot of this shard, or unassigned. A tick strategy needs behaviour level 9.")
                .withRemedy(
                        RejectReason.REDUCE_ONLY,
                        "This owner has no position on the shard. Check the owner: lockstep status names it, in brackets.")
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        "An order is already changing this position. Wait for it, or close the whole trade.");
    }
}
