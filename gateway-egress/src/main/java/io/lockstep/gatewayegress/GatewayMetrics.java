package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.account.GatewayStatistics;
import io.lockstep.process.AeronMetrics;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.agrona.concurrent.status.CountersReader;

/** An order gateway's metrics. */
final class GatewayMetrics extends Collector {
    private static final String PREFIX = "lockstep_gateway_";
    private static final double NS_PER_SECOND = 1e9;

    private final GatewayStatistics statistics;
    private final Supplier<List<AccountStatus>> accounts;
    private final LongSupplier dropped;

    private GatewayMetrics(GatewayStatistics statistics, Supplier<List<AccountStatus>> accounts, LongSupplier dropped) {
        this.statistics = statistics;
        this.accounts = accounts;
        this.dropped = dropped;
    }

    /**
     * Registers the gateway's metrics and Aeron's.
     *
     * @param accounts the latest statuses that the gateway's thread has published
     * @param dropped number of records that the wire journal dropped
     * @param counters of the process's media driver
     */
    static CollectorRegistry registry(
            GatewayStatistics statistics,
            KeyRotation keys,
            Supplier<List<AccountStatus>> accounts,
            LongSupplier dropped,
            CountersReader counters) {
        final CollectorRegistry registry = new CollectorRegistry();
        registry.register(new AeronMetrics(counters));
        registry.register(new GatewayMetrics(statistics, accounts, dropped));
        registry.register(keys);
        return registry;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final List<AccountStatus> now = accounts.get();
        final List<MetricFamilySamples> all = new ArrayList<>(List.of(
                counter("orders_sent", "Attempts sent to the venue", statistics.ordersSent()),
                counter(
                        "orders_not_sent",
                        "Attempts stopped by the pre-trade check or by their deadline",
                        statistics.ordersNotSent()),
                counter(
                        "fills",
                        "Distinct trades since this process first held the account's lease",
                        statistics.fills()),
                counter("wire_records_dropped", "Messages missing from the wire journal", dropped.getAsLong()),
                counter("doubts", "Attempts that got no definite response", statistics.doubts()),
                new GaugeMetricFamily(
                        PREFIX + "last_tick_to_order_seconds",
                        "Time from the feed's receipt of the triggering tick to sending the last order",
                        statistics.lastTickToOrderNs() / NS_PER_SECOND),
                new GaugeMetricFamily(
                        PREFIX + "kill_files",
                        "Kill files that exist",
                        now.isEmpty() ? 0 : now.getFirst().killFiles().size()),
                gauge(
                        now,
                        "elected",
                        "1 if this gateway is elected to request the lease",
                        account -> account.isElected() ? 1 : 0),
                gauge(
                        now,
                        "trading",
                        "1 while this gateway can send the account's orders",
                        account -> account.isTrading() ? 1 : 0),
                gauge(
                        now,
                        "gate_closed",
                        "1 after the pre-trade check failed, until the gateway is restarted",
                        account -> account.isGateClosed() ? 1 : 0),
                gauge(
                        now,
                        "orders_in_doubt",
                        "Attempts whose outcome the gateway is querying",
                        AccountStatus::inDoubt)));
        all.addAll(SessionMetrics.of(now.stream()
                .collect(
                        Collectors.toMap(AccountStatus::id, AccountStatus::venue, (first, _) -> first, TreeMap::new))));
        return all;
    }

    private static MetricFamilySamples gauge(
            List<AccountStatus> accounts, String name, String help, ToIntFunction<AccountStatus> value) {
        final GaugeMetricFamily family = new GaugeMetricFamily(PREFIX + name, help, List.of("account"));
        accounts.forEach(
                account -> family.addMetric(List.of(Integer.toString(account.id())), value.applyAsInt(account)));
        return family;
    }

    private static MetricFamilySamples counter(String name, String help, long value) {
        return new CounterMetricFamily(PREFIX + name, help, (double) value);
    }
}
