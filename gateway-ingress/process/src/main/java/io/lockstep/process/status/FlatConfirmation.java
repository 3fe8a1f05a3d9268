package io.lockstep.process.status;

import io.lockstep.process.HostPort;
import io.lockstep.process.VenueExposure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The venues' view after the ledger's positions were closed. A restored ledger can lack whole shards.
 *
 * @param failures what is, or may be, still open
 * @param unreached the accounts whose lease holder has no status port that responds to this machine
 */
public record FlatConfirmation(List<String> failures, List<Integer> unreached) {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Queries the gateways at these status addresses. */
    public static FlatConfirmation query(
            List<HostPort> gateways, List<Integer> accountIds, IntPredicate isShardInScope, long timeoutNs) {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(3))) {
            return await(
                    () -> http.pages(gateways, VenueExposure.ROUTE).stream()
                            .flatMap(page -> StatusJson.read(page, VenueExposure.class).stream())
                            .toList(),
                    accountIds,
                    isShardInScope,
                    timeoutNs);
        }
    }

    /** Empty if every account's gateway was reached. */
    public String warning() {
        return unreached.isEmpty()
                ? ""
                : "NOT CONFIRMED by the venue: no gateway that trades the accounts " + unreached
                        + " was reached from this machine. Check their positions at the venue.";
    }

    /** Waits for queries that begin after this call. A shard's position may lag behind its fill, so it is queried until the timeout. */
    static FlatConfirmation await(
            Supplier<List<VenueExposure>> gateways,
            List<Integer> accountIds,
            IntPredicate isShardInScope,
            long timeoutNs) {
        final long startNs = System.nanoTime();
        final Map<Integer, List<String>> findings = new TreeMap<>();
        final Set<Integer> settled = new HashSet<>();
        do {
            LockSupport.parkNanos(findings.isEmpty() ? 0 : POLL_NS);
            final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            for (final VenueExposure.Account account : gateways.get().stream()
                    .flatMap(each -> each.accounts().stream())
                    .filter(each -> each.leased() && accountIds.contains(each.id()))
                    .toList()) {
                final String prefix = "account " + account.id() + ": the venue ";
                findings.putIfAbsent(account.id(), List.of(prefix + "has not confirmed it. Check the gateway's log"));
                if (account.ageMillis() <= elapsedMs) {
                    final List<VenueExposure.Item> open = account.items().stream()
                            .filter(item -> item.kind() != VenueExposure.Kind.FOREIGN_ORDER
                                    && isShardInScope.test(item.shardId()))
                            .toList();
                    findings.put(
                            account.id(),
                            open.stream()
                                    .map(item -> prefix + "still has " + describe(item))
                                    .toList());
                    if (open.stream().allMatch(item -> item.shardId() == VenueExposure.NO_SHARD)) {
                        settled.add(account.id());
                    }
                }
            }
        } while (!settled.containsAll(findings.keySet()) && System.nanoTime() - startNs < timeoutNs);
        return new FlatConfirmation(
                findings.values().stream().flatMap(List::stream).toList(),
                accountIds.stream().filter(id -> !findings.containsKey(id)).toList());
    }

    private static String describe(VenueExposure.Item item) {
        return item.text()
                + (item.shardId() == VenueExposure.NO_SHARD
                        ? ", which no shard in the log covers. Apply its shard and repeat the command, or close it at the venue"
                        : ", which the ledger lacks, or which is too small for an order. Close it at the venue");
    }
}
