package io.lockstep.cell.account;

import io.lockstep.gatewayegress.BlockingSession;
import io.lockstep.gatewayegress.account.PositionMode;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.AccountReview.Rights;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** Checks the API key's permissions, and the account modes in which a cell cannot trade. */
final class SettingsCheck {
    private final BlockingSession client;
    private final AccountInspector inspector;
    private final AccountReport report;

    SettingsCheck(BlockingSession client, AccountInspector inspector, AccountReport report) {
        this.client = client;
        this.inspector = inspector;
        this.report = report;
    }

    void checkPermissions() throws IOException {
        final Rights reported = client.ask(
                "permissions", (session, nowNs, then) -> session.review().rights(nowNs, then));
        final Rights rights = reported.isOfKey() || client.isTestnet() ? reported : ofKeyOr(reported);
        report.fact("permissions of", rights.isOfKey() ? "key" : "account");
        report.fact("may trade", reported.mayTrade() && rights.mayTrade());
        report.fact("may withdraw", rights.mayWithdraw());
        if (rights.expiry() != null) {
            report.fact("key expires", rights.expiry());
        }
        rights.expiryWarning(Instant.ofEpochMilli(client.venueTimeMs())).ifPresent(report::warning);
        if (!reported.isOfKey() && !reported.mayTrade()) {
            report.problem("the venue has disabled trading for this account: see its status at the venue");
        } else if (!rights.mayTrade()) {
            report.problem("the API key may not trade on " + client.venue() + ": enable trading in the key's settings");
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
            return inspector.keyRights();
        } catch (IOException e) {
            report.warning(
                    "cannot read the API key's permissions, so check at the venue that it may trade and may not withdraw: "
                            + e.getMessage());
            return ofAccount;
        }
    }

    /** @return false if the account cannot have the session's instruments at all, so that further requests would fail */
    boolean checkModes(List<VenueShard> shards) throws IOException {
        final boolean isHedging = client.ask("position mode", (session, nowNs, then) -> session.isHedging(nowNs, then));
        report.fact("position mode", isHedging ? "hedge" : "one-way");
        shards.stream()
                .map(shard -> PositionMode.difference(isHedging, shard))
                .filter(difference -> !difference.isEmpty())
                .findFirst()
                .ifPresent(report::problem);
        final String modeProblem = client.ask(
                "account mode", (session, nowNs, then) -> session.review().modeProblem(nowNs, then));
        if (!modeProblem.isEmpty()) {
            report.problem(modeProblem);
        }
        return modeProblem.isEmpty();
    }
}
