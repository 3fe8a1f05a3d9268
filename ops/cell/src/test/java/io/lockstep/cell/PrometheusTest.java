package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.services.PrometheusServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A real Prometheus scrapes a trading cell, with the shipped rules. The tests damage the cell further in each step. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
@Tag("slow")
final class PrometheusTest extends CellOperator {
    private static final Path OPS = Path.of("..").toAbsolutePath().normalize();
    private static final ObjectMapper JSON = new ObjectMapper();

    private PrometheusServer prometheus;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        prometheus = new PrometheusServer();
        final Cell cell = new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", "1", 7), null, 1));
        final List<String> targets = new ArrayList<>();
        for (int member = 0; member < Cell.MEMBERS; member++) {
            targets.add(cell.address().status(member));
        }
        for (String process : List.of("feed", "gateway")) {
            targets.add(Objects.requireNonNull(cell.statusPages().get(process)).getAuthority());
        }
        prometheus.start("""
            global: {scrape_interval: 2s, evaluation_interval: 1s}
            rule_files: ['%1$s/prometheus/alerts.yml', '%1$s/prometheus/slo.yml']
            scrape_configs:
              - {job_name: lockstep, static_configs: [{targets: %2$s, labels: {cell: main, stage: prod}}]}
            """.formatted(OPS, JSON.writeValueAsString(targets)));
        trading = new TradingCell(cell, _ -> {});
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(prometheus, trading);
    }

    @Test
    @Order(1)
    void shouldFireAnAlertOnAHalt() throws IOException {
        assertThat(hasData(firing("LockstepTradingRestricted"))).isFalse();

        command(0, "kill", "--shard", "0");

        awaitData(firing("LockstepTradingRestricted") + " and ALERTS{scope='BTCUSDT.spot#0', cause='COMMAND'}");
    }

    @Test
    @Order(2)
    void shouldReturnDataForEveryDashboardQuery() throws IOException {
        command(1, "submit", "--shard", "0", "BUY", "0.01"); // a rejection counter has no series before its first use
        for (String name : List.of("trading", "cluster", "venues")) {
            final List<String> queries = JSON.readTree(
                            OPS.resolve("grafana/dashboards/" + name + ".json").toFile())
                    .findValuesAsText("expr");
            assertThat(queries).hasSizeGreaterThan(10);
            for (String query : queries) {
                awaitData(query.replace("$cell", "main").replace("$__rate_interval", "1m"));
            }
        }
    }

    @Test
    @Order(3)
    void shouldFireAnAlertOnALostQuorum() throws IOException {
        awaitData("count(lockstep_engine_leader) == 3 unless on () ALERTS{alertname='LockstepQuorumLost'}");

        trading.cell().members().get(0).kill();
        trading.cell().members().get(1).kill();

        awaitData(firing("LockstepQuorumLost"));
    }

    private static String firing(String alert) {
        return "ALERTS{alertname='" + alert + "', alertstate='firing', cell='main', stage='prod'}";
    }

    private void awaitData(String query) throws IOException {
        trading.await("data for " + query, () -> hasData(query));
    }

    private boolean hasData(String query) throws IOException {
        final JsonNode result = JSON.readTree(prometheus.query(query)).at("/data/result");
        return result.valueStream()
                .anyMatch(series -> !series.at("/value/1").asText().equals("NaN"));
    }
}
