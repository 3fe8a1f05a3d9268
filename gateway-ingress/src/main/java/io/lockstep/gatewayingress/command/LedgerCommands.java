package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.LedgerQueryEncoder;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries and corrects a cell's ledger. A rejection, and a change that waits for approval, is an {@link IOException}. */
final class LedgerCommands {
    /** In place of a shard: the row is a wallet. */
    static final int WALLET = 65_535;

    static final String RUNBOOK = "Runbook: ops/runbooks/ledger-difference.md";
    static final int UNIT_EXPONENT = -8;

    private static final int SINCE_LEVEL = 6;

    private final Desk desk;
    private final Commands commands;

    LedgerCommands(Desk desk, Commands commands) {
        this.desk = desk;
        this.commands = commands;
    }

    LedgerReport report() throws IOException {
        return new LedgerReport(commands.directory(), query());
    }

    private LedgerReader.Ledger query() throws IOException {
        requireLevel();
        final long deadlineNs = System.nanoTime() + commands.patienceNs();
        do {
            desk.told().forget();
            commands.must("ledger query", desk.carryOut(desk.begin(new LedgerQueryEncoder())));
            final LedgerReader.Ledger ledger = desk.told().ledger().ledger();
            if (ledger != null) {
                return ledger;
            }
        } while (System.nanoTime() < deadlineNs);
        throw new IOException("the cell did not send its complete ledger in time. Try again");
    }

    private void requireLevel() throws IOException {
        if (commands.directory().level() < SINCE_LEVEL) {
            throw new IOException("this command needs behaviour level " + SINCE_LEVEL + ", but the cell is at level "
                    + commands.directory().level() + ". Upgrade all members, then run: ./lockstep command upgrade");
        }
    }

    String correctWallet(int accountId, String amount, String asset, String reason) throws IOException {
        final long units = nonZero("AMOUNT", amount, UNIT_EXPONENT);
        final String checkedReason = ReasonText.checked(reason);
        final LedgerReader.Balance wallet = wallet(accountId, asset);
        final RejectReason answer = desk.carryOut(desk.begin(new CorrectionRequestedEncoder())
                .accountId(accountId)
                .shardId(WALLET)
                .amount(units)
                .priceTicks(0)
                .asset(wallet.asset())
                .reason(checkedReason));
        final String warning = wallet.difference() == units
                ? ""
                : "\nwarning: the last comparison found a difference of "
                        + Decimals.plain(wallet.difference(), UNIT_EXPONENT) + " " + wallet.asset() + ", not " + amount;
        return outcome("correction of account " + accountId + " by " + amount + " " + wallet.asset(), answer, warning);
    }

    String correctPosition(String shardName, String quantity, String price, String reason) throws IOException {
        requireLevel();
        final Directory.Shard shard = commands.directory().shard(shardName);
        final long lots = nonZero("AMOUNT", quantity, shard.quantityExponent());
        final long ticks = nonZero("--price", price, shard.priceExponent());
        if (ticks < 0) {
            throw new IOException("--price must be positive, but is \"" + price + '"');
        }
        final String checkedReason = ReasonText.checked(reason);
        final RejectReason answer = desk.carryOut(desk.begin(new CorrectionRequestedEncoder())
                .accountId(shard.accountId())
                .shardId(shard.id())
                .amount(lots)
                .priceTicks(ticks)
                .asset("")
                .reason(checkedReason));
        if (answer == RejectReason.WRONG_STATE) {
            throw new IOException("a position can only be corrected while its shard is halted. Halt it first:"
                    + " ./lockstep command kill --shard " + shard.id());
        }
        return outcome(
                "correction of " + shard.name() + " by " + quantity + " " + shard.quantityUnit() + " at " + price,
                answer,
                "");
    }

    String setTolerance(int accountId, String amount, String asset, @Nullable String reason) throws IOException {
        final long units = decimal("AMOUNT", amount, UNIT_EXPONENT);
        if (units < 0) {
            throw new IOException("a tolerance must not be negative, but is \"" + amount + '"');
        }
        final String checkedReason = reason == null ? "" : ReasonText.checked(reason);
        final LedgerReader.Balance wallet = wallet(accountId, asset);
        if (units > wallet.toleranceUnits() && reason == null) {
            throw new IOException("raising a tolerance needs a reason. Add --reason TEXT");
        }
        final RejectReason answer = desk.carryOut(desk.begin(new ToleranceSetEncoder())
                .accountId(accountId)
                .toleranceUnits(units)
                .asset(wallet.asset())
                .reason(checkedReason));
        return outcome("tolerance of " + amount + " " + wallet.asset() + " for account " + accountId, answer, "");
    }

    private LedgerReader.Balance wallet(int accountId, String asset) throws IOException {
        final List<LedgerReader.Balance> wallets = query().balances().stream()
                .filter(each -> each.accountId() == accountId && each.shardId() == WALLET && each.isCompared())
                .toList();
        return wallets.stream()
                .filter(each -> each.asset().equalsIgnoreCase(asset))
                .findFirst()
                .orElseThrow(() -> new IOException("account " + accountId + " has no reconciled wallet of " + asset
                        + (wallets.isEmpty()
                                ? ". Check the account's number, and that its gateway has connected to the venue"
                                : ", only "
                                        + wallets.stream()
                                                .map(LedgerReader.Balance::asset)
                                                .toList())));
    }

    private String outcome(String what, RejectReason answer, String warning) throws IOException {
        if (answer == RejectReason.SECOND_PERSON) {
            throw new IOException(what + " waits for a second person as change " + desk.pendingChange()
                    + ". That person approves it with: " + Commands.consent(desk.pendingChange()) + warning);
        }
        commands.must(what, answer);
        return what + " is in force";
    }

    private static long nonZero(String name, String text, int exponent) throws IOException {
        final long number = decimal(name, text, exponent);
        if (number == 0) {
            throw new IOException(name + " must not be 0");
        }
        return number;
    }

    private static long decimal(String name, String text, int exponent) throws IOException {
        final long number = Decimals.parse(text.replaceFirst("^\\+(?=[0-9])", ""), exponent);
        if (number == Decimals.INVALID) {
            throw new IOException(name + " must be a decimal number such as 0.05, in steps of "
                    + Decimals.plain(1, exponent) + " and at most " + Decimals.plain(Long.MAX_VALUE, exponent)
                    + ", but is \"" + text + '"');
        }
        return number;
    }
}
