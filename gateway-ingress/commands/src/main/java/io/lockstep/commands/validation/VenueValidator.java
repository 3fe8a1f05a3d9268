package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.BalancesAcceptedEncoder;
import io.lockstep.codecs.log.HoldingAdoptedEncoder;
import io.lockstep.codecs.log.LeverageRequestedEncoder;
import io.lockstep.commands.AcceptBalances;
import io.lockstep.commands.AdoptHolding;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import java.util.stream.Collectors;

/** Validates the commands that set leverage at the venue, accept its balances, or adopt a holding. */
record VenueValidator(CellQueries cell, Arguments arguments) {
    ValidCommand leverage(SetLeverage set) {
        final Directory.Shard shard = directory("setting leverage").shard(set.shard());
        if (set.release()) {
            arguments.exclude("leverage", set.leverage(), "release", true);
            arguments.exclude("mode", set.mode(), "release", true);
            return leverage(shard, MarginMode.CROSS, 0, "entries use the venue's leverage");
        }
        final MarginMode mode = MarginMode.valueOf(
                arguments.require("mode", set.mode() == null ? null : set.mode().name(), "setting leverage"));
        final String text = arguments.require("leverage", set.leverage(), "setting leverage");
        final int leverage = (int) arguments.parse("leverage", text, Arguments.COUNT, 1, LeverageRequest.MAX_LEVERAGE);
        return leverage(shard, mode, leverage, mode + " margin with leverage " + leverage + " is requested");
    }

    private static ValidCommand leverage(Directory.Shard shard, MarginMode mode, int leverage, String summary) {
        final LogInput input = writer -> writer.begin(new LeverageRequestedEncoder())
                .shardId(shard.id())
                .marginMode(CommandEncoder.wire(io.lockstep.codecs.log.MarginMode.class, mode))
                .leverage(leverage)
                .target(shard.digest());
        return ValidCommand.of(input, "leverage of " + shard.name(), shard.name() + ": " + summary)
                .withRemedy(RejectReason.INVALID_VALUE, "Only a derivative has leverage.");
    }

    ValidCommand accept(AcceptBalances accept) {
        directory("accepting balances");
        final int accountId = arguments.accountId(accept.account(), cell);
        final String reason = LedgerValidator.reason(accept.reason());
        final String amounts = cell.wallets().stream()
                .filter(each -> each.accountId() == accountId && each.differenceUnits() != 0)
                .map(each -> Unit.money(each.asset()).format(each.differenceUnits()))
                .collect(Collectors.joining(", "));
        return ValidCommand.of(
                        writer -> writer.begin(new BalancesAcceptedEncoder())
                                .accountId(accountId)
                                .reason(reason),
                        "accepting the balances of account " + accountId
                                + (amounts.isEmpty() ? "" : " (" + amounts + ")"),
                        "account " + accountId + ": the ledger is corrected by " + amounts)
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        amounts.isEmpty()
                                ? "No wallet differs. To resume, run lockstep resume --account " + accountId + "."
                                : "The difference was measured while the account was trading. Repeat the command in 20 s.");
    }

    ValidCommand adopt(AdoptHolding adopt) {
        final Directory directory = directory("adopting a holding");
        final Directory.Shard shard = directory.shard(adopt.shard());
        final int ownerId = directory.ownerId(adopt.to());
        final long lots = arguments.nonZero("quantity", adopt.quantity(), shard.quantities());
        final long priceTicks = arguments.positiveOrAbsent("price", adopt.price(), shard.prices());
        final long stopTicks = arguments.positiveOrAbsent("stop", adopt.stop(), shard.prices());
        final String holding = shard.quantityText(lots) + " on " + shard.name();
        final LogInput input = writer -> writer.begin(new HoldingAdoptedEncoder())
                .shardId(shard.id())
                .strategyId(ownerId)
                .quantityLots(lots)
                .priceTicks(priceTicks)
                .stopTicks(stopTicks)
                .target(shard.digest());
        return ValidCommand.of(input, "adoption of " + holding, adopt.to() + " has adopted " + holding)
                .withRemedy(
                        RejectReason.BALANCE,
                        "Adopt at most the coins that no position has, or the position difference that command ledger shows. Coins from a deposit that the exchange never listed need accept-balances first. To move a listed position, use assign.")
                .withRemedy(RejectReason.OPPOSITE_POSITION, "Close the opposite position first.")
                .withRemedy(RejectReason.UNKNOWN_STRATEGY, "Name a strategy or bot of this shard, or unassigned.")
                .withRemedy(RejectReason.TRIGGER_PRICE, "The market has already passed this stop.");
    }

    private Directory directory(String action) {
        final Directory directory = cell.directory();
        if (directory.level() < Behaviour.VENUE_EVENTS.level()) {
            throw Arguments.needsLevel(action, Behaviour.VENUE_EVENTS.level(), directory);
        }
        return directory;
    }
}
