package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.WideUnits;
import io.lockstep.codecs.outbox.BalanceInfoDecoder;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;

/** Queries the ledger's wallets. The response covers all earlier reports. Below behaviour level 11 it is empty. */
final class LedgerWallets {
    /** A surplus below this fraction of the sales is dust. */
    private static final BigInteger DUST_DIVISOR = BigInteger.valueOf(100);

    private record Wallet(BigInteger units, BigInteger difference, BigInteger tolerance) {}

    private final int accountId;
    private final ReportWriter reports;
    private final Map<String, Wallet> wallets = new HashMap<>();

    LedgerWallets(int accountId, ReportWriter reports) {
        this.accountId = accountId;
        this.reports = reports;
    }

    void query() {
        wallets.clear();
        reports.queryLedger();
    }

    boolean hasResponse() {
        return reports.isLedgerQueryDone();
    }

    void onBalance(BalanceInfoDecoder m) {
        if (m.accountId() == accountId && m.isCompared() != 0) {
            wallets.put(
                    m.asset(),
                    new Wallet(
                            WideUnits.of(m.wraps(), m.amount()),
                            BigInteger.valueOf(m.difference()),
                            BigInteger.valueOf(m.toleranceUnits())));
        }
    }

    boolean knows(String coin) {
        return wallets.containsKey(coin);
    }

    boolean isCoveredBy(String coin, BigInteger units) {
        final Wallet wallet = wallets.get(coin);
        return wallet != null && units.compareTo(wallet.units) >= 0;
    }

    /**
     * Whether the venue has coins that the ledger lacks. A surplus that the engine has already recorded may be permanent, so it counts only
     * while the venue has all the ledger's coins, and every stop can therefore fill.
     *
     * @param soldUnits of the unreported sales
     */
    boolean lacksDeposit(String coin, BigInteger venueUnits, BigInteger soldUnits) {
        final Wallet wallet = wallets.get(coin);
        if (wallet == null) {
            return false;
        }
        final BigInteger surplus = venueUnits.subtract(wallet.units).add(soldUnits);
        final BigInteger dust = soldUnits.divide(DUST_DIVISOR);
        final boolean isNew = surplus.subtract(wallet.difference).compareTo(dust) > 0;
        return surplus.compareTo(dust.max(wallet.tolerance)) > 0 && (isNew || surplus.compareTo(soldUnits) >= 0);
    }
}
