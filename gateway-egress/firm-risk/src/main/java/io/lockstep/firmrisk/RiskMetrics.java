package io.lockstep.firmrisk;

import io.lockstep.firmrisk.budget.FirmStatus;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.GaugeMetricFamily;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The service's status as Prometheus metrics. */
final class RiskMetrics extends Collector {
    private final Supplier<FirmStatus> status;

    RiskMetrics(Supplier<FirmStatus> status) {
        this.status = status;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        final FirmStatus now = status.get();
        final GaugeMetricFamily valid = new GaugeMetricFamily(
                "lockstep_risk_budget_valid",
                "1 if the cell is reachable and its budget has not expired.",
                List.of("name"));
        now.cells().forEach(cell -> valid.addMetric(List.of(cell.name()), cell.budgetValid() ? 1 : 0));
        return List.of(
                new GaugeMetricFamily(
                        "lockstep_risk_active", "1 if this process grants the budgets.", now.active() ? 1 : 0),
                valid,
                amounts(now, "limit", "The firm's limit.", FirmStatus.Limit::limit),
                amounts(now, "used", "What the cells use of it, including open orders.", FirmStatus.Limit::used),
                amounts(
                        now,
                        "unmanaged",
                        "What the venues hold beyond the cells' positions.",
                        FirmStatus.Limit::unmanaged),
                amounts(now, "granted", "The sum of all budgets.", FirmStatus.Limit::granted));
    }

    private static GaugeMetricFamily amounts(
            FirmStatus now, String name, String help, Function<FirmStatus.Limit, String> amount) {
        final GaugeMetricFamily family = new GaugeMetricFamily("lockstep_risk_" + name, help, List.of("kind", "name"));
        now.limits()
                .forEach(limit ->
                        family.addMetric(List.of(limit.kind(), limit.name()), Double.parseDouble(amount.apply(limit))));
        return family;
    }
}
