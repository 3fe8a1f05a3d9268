package io.lockstep.cell.account;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import io.lockstep.gatewayegress.VenueVisit;
import io.lockstep.gatewayegress.venue.AccountReview.Rights;
import io.lockstep.gatewayegress.venue.VenueBalance;
import java.io.IOException;
import java.util.List;

/** Checks the API key's permissions, and the account modes in which a cell cannot trade. */
final class SettingsCheck {
    /** The asset in which Binance's Credits Trading Mode books profit, funding and fees. */
    private static final String CREDITS = "BNFCR";

    private final VenueVisit visit;
    private final GatewayConfig.Account account;
    private final Environment environment;
    private final AccountReport report;

    SettingsCheck(VenueVisit visit, GatewayConfig.Account account, Environment environment, AccountReport report) {
        this.visit = visit;
        this.account = account;
        this.environment = environment;
        this.report = report;
    }

    void checkPermissions() throws IOException {
        final Rights reported = visit.ask(
                "permissions", (session, nowNs, then) -> session.review().rights(nowNs, then));
        final Rights rights = reported.isOfKey() || environment == Environment.TESTNET ? reported : ofKeyOr(reported);
        report.fact("permissions of", rights.isOfKey() ? "key" : "account");
        report.fact("may trade", reported.mayTrade() && rights.mayTrade());
        report.fact("may withdraw", rights.mayWithdraw());
        if (!reported.isOfKey() && !reported.mayTrade()) {
            report.problem("the venue has disabled trading for this account: see its status at the venue");
        } else if (!rights.mayTrade()) {
            report.problem(
                    "the API key may not trade on " + account.venue() + ": enable trading in the key's settings");
        }
        if (rights.isOfKey() && rights.mayWithdraw()) {
            report.warning("the API key may withdraw funds, which Lockstep never does: disable withdrawals for it");
        }
        if (rights.isOfKey() && !rights.isIpRestricted()) {
            report.warning("the API key works from any IP address: restrict it to the gateways' addresses");
        }
    }

    private Rights ofKeyOr(Rights ofAccount) {
        try {
            return visit.binanceKeyRights();
        } catch (IOException e) {
            report.warning(
                    "cannot read the API key's permissions, so check at the venue that it may trade and may not withdraw: "
                            + e.getMessage());
            return ofAccount;
        }
    }

    /** @return false if the account cannot have the session's instruments at all, so that further requests would fail */
    boolean checkModes() throws IOException {
        final boolean isHedging = visit.ask("position mode", (session, nowNs, then) -> session.isHedging(nowNs, then));
        report.fact("position mode", isHedging ? "hedge" : "one-way");
        if (isHedging) {
            report.problem(
                    "the account is in hedge mode, with two positions of each instrument, and the cell's shards have"
                            + " one: every order would be rejected. Set the account to one-way mode");
        }
        final boolean allowsInstruments = visit.ask(
                "account mode", (session, nowNs, then) -> session.review().allowsInstruments(nowNs, then));
        if (!allowsInstruments) {
            report.problem("the account is in Spot mode, which rejects every order on " + account.venue()
                    + " (51010). Set it to Futures mode or a margin mode");
        }
        return allowsInstruments;
    }

    /** Binance has no request for this mode, so the balances are the only evidence. */
    void checkCreditsMode(List<VenueBalance> balances) {
        for (final VenueBalance balance : balances) {
            if (account.venue() != Venue.BINANCE_USDM || !balance.asset().equals(CREDITS)) {
                continue;
            }
            final String consequence =
                    "Credits Trading Mode, which books profit, funding and fees in BNFCR. The cell books"
                            + " them in the margin asset, and would halt after the first closed position. Use an account without this mode";
            if (balance.walletUnits() != 0) {
                report.problem("the account is in " + consequence);
            } else if (balance.availableUnits() != 0) {
                report.warning("the account may be in " + consequence);
            }
        }
    }
}
