package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/** Deposits and withdrawals, which the venue's owner makes. */
public final class Transfers {
    /** Is called for every transfer that is reported to the account's owner. */
    @FunctionalInterface
    public interface Listener {
        void onTransfer(PaperAccount account, Fact.Transferred transfer);
    }

    private static final Pattern ASSET = Pattern.compile("[\\p{Lu}\\p{Lo}0-9]{1,12}");

    private final VenueTime time;
    private final VenueLedger ledger;
    private final OrderTable table;
    private Listener listener = (_, _) -> {};

    public Transfers(VenueTime time, VenueLedger ledger, OrderTable table) {
        this.time = time;
        this.ledger = ledger;
        this.table = table;
    }

    public void listen(Listener newListener) {
        listener = newListener;
    }

    /**
     * Reads the amount of a transfer.
     *
     * @throws IllegalArgumentException unless it is a positive decimal number
     */
    public static BigDecimal amount(String text) {
        if (!Decimals.isAmount(text) || new BigDecimal(text).signum() == 0) {
            throw new IllegalArgumentException(
                    "amount must be a positive number with at most 15 digits and 8 decimals, but is \"" + text + '"');
        }
        return new BigDecimal(text);
    }

    /**
     * Books a deposit, or with a negative amount a withdrawal.
     *
     * @param isReported false sends no event and leaves no history entry, like a spot transfer that a client missed
     * @return the wallet's new balance
     * @throws IllegalArgumentException if the account is unknown or cannot pay
     */
    public BigInteger transfer(String apiKey, Market market, String asset, BigDecimal amount, boolean isReported) {
        final PaperAccount account = table.findAccount(apiKey);
        if (account == null) {
            throw new IllegalArgumentException(
                    "no account has the API key \"" + apiKey
                            + "\". An account is opened by its first request. A cell from init has the key paper-0 for account 0");
        }
        if (!ASSET.matcher(asset).matches()) {
            throw new IllegalArgumentException(
                    "asset must be a name in capitals such as USDT, but is \"" + asset + '"');
        }
        final var transfer = new Fact.Transferred(
                time.epochNs(), table.nextTransactionId(), apiKey, market, asset, amount, isReported);
        final long lockedUnits = market == Market.SPOT || account.isUnified() ? account.lockedUnits(asset) : 0;
        final BigInteger freeUnits = account.exactBalance(market, asset).subtract(BigInteger.valueOf(lockedUnits));
        if (amount.signum() < 0 && freeUnits.add(transfer.units()).signum() < 0) {
            throw new IllegalArgumentException(
                    "cannot withdraw " + amount.negate().toPlainString() + " " + asset + ": only "
                            + Decimals.money(freeUnits) + " is free");
        }
        if (isReported && transfer.units().abs().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("a reported transfer is limited to 92 billion coins, but the amount is "
                    + amount.abs().toPlainString() + ". Split it");
        }
        ledger.append(transfer);
        table.apply(transfer);
        ledger.commit();
        if (isReported) {
            listener.onTransfer(account, transfer);
        }
        return account.exactBalance(market, asset);
    }
}
