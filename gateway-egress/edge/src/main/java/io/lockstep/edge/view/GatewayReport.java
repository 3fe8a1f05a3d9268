package io.lockstep.edge.view;

import io.lockstep.process.HostPort;
import io.lockstep.process.status.StatusClient;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The part of a gateway's {@code /status} that the headline needs. */
record GatewayReport(@Nullable List<Account> accounts) {
    record Account(
            int id,
            boolean trading,
            boolean gateClosed,
            Session venue,
            @Nullable String problem,
            long epoch) {
        boolean sendsOrders() {
            return trading && !gateClosed && venue.up() && (problem == null || problem.isEmpty());
        }
    }

    record Session(boolean up) {}

    /** The accounts whose lease holder sends no orders. A gateway that does not respond loses its lease, which the log records. */
    static Set<Integer> blockedAccounts(StatusClient http, List<HostPort> gateways) {
        return StatusClient.concurrently(
                        gateways,
                        address -> http.status(address, GatewayReport.class)
                                .map(GatewayReport::accounts)
                                .orElse(List.of()))
                .stream()
                .flatMap(List::stream)
                .filter(account -> account.epoch() != 0 && !account.sendsOrders())
                .map(Account::id)
                .collect(Collectors.toUnmodifiableSet());
    }
}
