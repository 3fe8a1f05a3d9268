package io.lockstep.commands.validation;

import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.AdjustmentRequestedEncoder;
import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.commands.CorrectLedger;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.commands.SetTolerance;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.List;
import java.util.stream.Stream;

/** Validates corrections of the ledger and tolerances of wallets. */
final class LedgerValidator {
    private static final int SINCE_LEVEL = Behaviour.ASSET_TOLERANCES.level();

    private final CellQueries cell;
    private final Arguments arguments;

    LedgerValidator(CellQueries cell, Arguments arguments) {
        this.cell = cell;
        this.arguments = arguments;
    }

    ValidCommand correct(CorrectLedger correct) {
        final String reason = reason(correct.reason());
        final String shard = correct.shard();
        if (shard != null) {
            arguments.exclude("account", correct.account(), "shard", shard);
            arguments.exclude("asset", correct.asset(), "shard", shard);
            return correctPosition(correct, cell.directory().shard(shard), reason);
        }
        final int accountId =
                arguments.accountId(arguments.require("account", correct.account(), "correcting a wallet"), cell);
        final String asset = arguments.require("asset", correct.asset(), "correcting a wallet");
        arguments.exclude("price", correct.price(), "account", accountId);
        if (cell.directory().level() < SINCE_LEVEL) {
            return adjustWallet(accountId, asset, correct.amount());
        }
        final CellQueries.Wallet wallet = wallet(accountId, asset);
        final Unit unit = Unit.money(wallet.asset());
        final long units = arguments.nonZero("amount", correct.amount(), unit);
        if (units != wallet.differenceUnits()) {
            arguments.warn("the last comparison found a difference of " + unit.format(wallet.differenceUnits())
                    + ", not " + unit.format(units) + ".");
        }
        return applied(
                encodeCorrectWallet(accountId, wallet.asset(), units, reason),
                "correction of account " + accountId + " by " + unit.format(units));
    }

    /** An older cell cannot list its wallets, so only the assets of the account's shards are known to exist. */
    private ValidCommand adjustWallet(int accountId, String name, String amount) {
        final Directory directory = cell.directory();
        final String asset = directory.shardsOf(Target.account(accountId)).stream()
                .flatMap(shard -> Stream.of(shard.baseAsset(), shard.settleAsset()))
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> Arguments.needsLevel(
                        "correcting " + name + ", which account " + accountId + " does not trade,",
                        SINCE_LEVEL,
                        directory));
        final long units = arguments.nonZero("amount", amount, Unit.money(asset));
        arguments.warn("the log does not record the reason below behaviour level " + SINCE_LEVEL + ".");
        return applied(
                encodeAdjustWallet(accountId, asset, units),
                "correction of account " + accountId + " by "
                        + Unit.money(asset).format(units));
    }

    private ValidCommand correctPosition(CorrectLedger correct, Directory.Shard shard, String reason) {
        requireLevel("correcting a position");
        final long lots = arguments.nonZero("amount", correct.amount(), shard.quantities());
        final String price = arguments.require("price", correct.price(), "correcting a position");
        final long ticks = arguments.positiveOrAbsent("price", price, shard.prices());
        return applied(
                        encodeCorrectPosition(shard, lots, ticks, reason),
                        "correction of " + shard.name() + " by "
                                + shard.quantityText(lots) + " at "
                                + shard.prices().format(ticks))
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        "A position can be corrected only while its shard is halted. Halt the shard first.");
    }

    ValidCommand tolerance(SetTolerance set) {
        requireLevel("a tolerance for one wallet");
        final CellQueries.Wallet wallet = wallet(arguments.accountId(set.account(), cell), set.asset());
        final Unit unit = Unit.money(wallet.asset());
        final long units =
                arguments.parse("amount", set.amount().replaceFirst("^\\+(?=[0-9])", ""), unit, 0, Long.MAX_VALUE);
        final String given = units > wallet.toleranceUnits()
                ? arguments.require("reason", set.reason(), "raising a tolerance")
                : set.reason();
        return applied(
                encodeTolerance(wallet.accountId(), wallet.asset(), units, given == null ? "" : reason(given)),
                "tolerance of " + unit.format(units) + " for account " + wallet.accountId());
    }

    private static ValidCommand applied(LogInput input, String subject) {
        return ValidCommand.of(input, subject, subject + " is in force");
    }

    private void requireLevel(String what) {
        final Directory directory = cell.directory();
        if (directory.level() < SINCE_LEVEL) {
            throw Arguments.needsLevel(what, SINCE_LEVEL, directory);
        }
    }

    private CellQueries.Wallet wallet(int accountId, String asset) {
        final List<CellQueries.Wallet> wallets = cell.wallets().stream()
                .filter(each -> each.accountId() == accountId)
                .toList();
        return wallets.stream()
                .filter(each -> each.asset().equalsIgnoreCase(asset))
                .findFirst()
                .orElseThrow(() -> new InvalidCommandException(
                        Kind.NOT_FOUND,
                        null,
                        "account " + accountId + " has no reconciled wallet of " + asset,
                        wallets.isEmpty()
                                ? "Check the account's number, and that its gateway has connected to the venue."
                                : "Use one of "
                                        + wallets.stream()
                                                .map(CellQueries.Wallet::asset)
                                                .toList() + "."));
    }

    static String reason(String text) {
        try {
            return ReasonText.checked(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidCommandException(Kind.INVALID_VALUE, "reason", String.valueOf(e.getMessage()), "");
        }
    }

    private static LogInput encodeCorrectWallet(int accountId, String asset, long units, String reason) {
        return writer -> writer.begin(new CorrectionRequestedEncoder())
                .accountId(accountId)
                .shardId(Directory.NO_SHARD)
                .amount(units)
                .priceTicks(0)
                .asset(asset)
                .reason(reason);
    }

    /** The wallet correction of cells below behaviour level 6, which has no reason. */
    private static LogInput encodeAdjustWallet(int accountId, String asset, long units) {
        return writer -> writer.begin(new AdjustmentRequestedEncoder())
                .accountId(accountId)
                .amountUnits(units)
                .asset(asset);
    }

    private static LogInput encodeCorrectPosition(Directory.Shard shard, long lots, long priceTicks, String reason) {
        return writer -> writer.begin(new CorrectionRequestedEncoder())
                .accountId(shard.accountId())
                .shardId(shard.id())
                .amount(lots)
                .priceTicks(priceTicks)
                .asset("")
                .reason(reason);
    }

    private static LogInput encodeTolerance(int accountId, String asset, long units, String reason) {
        return writer -> writer.begin(new ToleranceSetEncoder())
                .accountId(accountId)
                .toleranceUnits(units)
                .asset(asset)
                .reason(reason);
    }
}
