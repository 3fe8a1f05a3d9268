package io.lockstep.connect.notify;

import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Topic;
import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.gatewayegress.account.AccountWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Turns the lease holders' problems and warnings, which the log does not record, into alert conditions. Thread-safe. */
final class GatewayAlerts {
    private final Map<Integer, List<Alert>> byAccount = new ConcurrentSkipListMap<>();

    /** An account whose holder did not respond keeps its conditions. */
    void update(List<GatewayStatus> gateways) {
        gateways.stream()
                .filter(gateway -> gateway.accounts() != null)
                .flatMap(gateway -> gateway.accounts().stream())
                .filter(account -> account.epoch() != 0)
                .forEach(account -> byAccount.put(account.id(), alerts(account)));
    }

    private static List<Alert> alerts(GatewayStatus.Account account) {
        final List<String> scopes = List.of("account:" + account.id());
        final List<Alert> alerts = new ArrayList<>();
        if (!account.problem().isEmpty()) {
            alerts.add(new Alert(
                    Topic.VENUE_DOWN,
                    "requests-" + account.id(),
                    Severity.CRITICAL,
                    scopes,
                    "The venue does not accept the requests of account " + account.id(),
                    "The gateway reports that " + account.problem()
                            + ". Stops may not be sent; backstops stay at the venue."));
        }
        account.warnings()
                .forEach(warning -> alerts.add(new Alert(
                        Topic.ACCOUNT,
                        account.id() + "/" + warning,
                        warning.contains(AccountWatch.NO_STOP) ? Severity.CRITICAL : Severity.WARNING,
                        scopes,
                        "Account " + account.id() + ": " + warning,
                        "See \"Account health\" in ops/docs/trading/connect-account.md.")));
        return alerts;
    }

    List<Alert> addTo(List<Alert> others) {
        return Stream.concat(others.stream(), byAccount.values().stream().flatMap(List::stream))
                .toList();
    }
}
