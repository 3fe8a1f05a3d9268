package io.lockstep.cell.deploy.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigException;
import io.lockstep.archivetools.text.TextTable;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.headline.HaltCauses;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.HedgeLines;
import io.lockstep.statemachine.headline.NetPosition;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of all processes of a deployment, as {@code status --json} prints it.
 *
 * @param ready whether {@code processesReady} holds, and there are no {@code obstacles}
 * @param processesReady whether there is a leader, and no process is down or not ready
 * @param obstacles why the cell cannot trade, apart from halts
 * @param leader null if there is none
 * @param restrictions the scopes that are halted or reduce-only, and other parts of the cell that do not trade
 * @param warnings what needs attention on a shard, and the instruments without a feed or an account
 */
public record CellStatus(
        String name,
        String cellIdentity,
        boolean ready,
        boolean processesReady,
        List<String> obstacles,
        @Nullable String leader,
        List<String> restrictions,
        List<String> warnings,
        List<TradingStatus.Position> positions,
        List<NetPosition> netPositions,
        List<HedgeFigures> hedges,
        List<Row> processes,
        VenueEnvironment mode,
        Headline headline,
        Redundancy redundancy,
        @JsonIgnore DisplayNames names) {

    /** @param status the process's own {@code /status}; null if it does not respond */
    public record Row(
            String name,
            String kind,
            String address,
            Health.State state,
            String summary,
            List<String> warnings,
            @Nullable JsonNode status) {
        String label() {
            return name + " (" + address + ")";
        }
    }

    public static CellStatus query(Deployment deployment, ProcessProbe client) {
        final List<Row> rows = client.forAll(process -> row(process, client));
        final Optional<Row> leader = rows.stream()
                .filter(row -> field(row, "role").equals("LEADER"))
                .max(Comparator.comparingLong(row -> Long.parseLong(field(row, "leadershipTerm"))));
        final TradingState trading = new TradingState(
                leader.flatMap(row -> client.trading(deployment.processes().get(rows.indexOf(row))))
                        .orElse(null),
                rows);
        final boolean processesReady =
                leader.isPresent() && rows.stream().noneMatch(row -> row.state().isFaulty());
        final List<String> obstacles = leader.isPresent() ? trading.obstacles() : List.of();
        final UnservedInstruments unserved =
                new UnservedInstruments(statuses(rows, ProcessKind.FEED), statuses(rows, ProcessKind.VENUE));
        final VenueEnvironment mode = trading.environment().orElseGet(() -> configuredMode(deployment));
        return new CellStatus(
                deployment.name(),
                leader.map(row -> field(row, "cellIdentity")).orElse(CellIdentity.format(deployment.cellIdentity())),
                processesReady && obstacles.isEmpty(),
                processesReady,
                obstacles,
                leader.map(Row::name).orElse(null),
                trading.restrictions(unserved::isRemoved),
                Stream.concat(
                                trading.list(TradingStatus::warnings).stream(),
                                Stream.concat(
                                        Coverage.gaps(deployment).stream().map(Coverage.Gap::toString),
                                        unserved.lines().stream()))
                        .toList(),
                trading.list(TradingStatus::positions),
                trading.list(TradingStatus::netPositions),
                trading.list(TradingStatus::hedges),
                rows,
                mode,
                leader.isPresent()
                        ? trading.headline(mode)
                        : Headline.unknown(
                                mode,
                                "NO STRATEGY CAN TRADE: no leader responds. Unless the members are starting, start them with lockstep up"),
                client.redundancy(rows),
                trading.names());
    }

    private static List<String> statuses(List<Row> rows, ProcessKind kind) {
        return rows.stream()
                .filter(row -> row.kind().equals(kind.label()))
                .map(row -> Objects.toString(row.status(), ""))
                .toList();
    }

    /** The gateways' settings may need variables that only their own machines have. */
    private static VenueEnvironment configuredMode(Deployment deployment) {
        try {
            return deployment.all(ProcessKind.GATEWAY).stream()
                    .map(gateway -> ConfigFiles.load("gateway", deployment.file(), List.of("id=" + gateway.id()))
                            .getEnum(VenueEnvironment.class, "venue-environment"))
                    .findFirst()
                    .orElse(VenueEnvironment.UNKNOWN);
        } catch (ConfigException | IllegalArgumentException _) {
            return VenueEnvironment.UNKNOWN;
        }
    }

    /** Whether the cell can trade although a process is down or not ready. */
    @JsonProperty
    public boolean degraded() {
        return !ready && leader != null && obstacles.isEmpty();
    }

    /** False once the cell is known to have shards. */
    public boolean mayBeNew() {
        return obstacles.contains(TradingState.NO_ACCOUNTS) || obstacles.contains(TradingState.NO_STATUS);
    }

    private static String field(Row row, String name) {
        return row.status() == null ? "" : row.status().path(name).asText();
    }

    private static Row row(DeployedProcess process, ProcessProbe client) {
        final Health health = client.health(process);
        final JsonNode status = health.state() == Health.State.DOWN || process.kind() == ProcessKind.EDGE
                ? null
                : client.body(process, "/status").map(StatusJson::tree).orElse(null);
        final String withoutStatus = health.state() == Health.State.UNKNOWN ? "listens only on its own machine" : "";
        return new Row(
                process.name(),
                process.kind().label(),
                process.status().toString(),
                health.state(),
                status == null ? withoutStatus : summary(process.kind(), status),
                health.warnings(),
                status);
    }

    private static String summary(ProcessKind kind, JsonNode status) {
        return switch (kind) {
            case MEMBER ->
                "%s, term %s, position %s, %s open orders%s"
                        .formatted(
                                status.path("role").asText(),
                                status.path("leadershipTerm"),
                                status.path("position"),
                                status.path("openOrders"),
                                diskForecast(status.path("diskDaysLeft")));
            case BACKUP, OFFSITE -> "position " + status.path("position");
            case GATEWAY ->
                "trades %d of %d accounts, %s orders sent, %d in doubt"
                        .formatted(
                                count(status.path("accounts"), "trading", "true"),
                                status.path("accounts").size(),
                                status.path("ordersSent"),
                                status.path("accounts").findValues("inDoubt").stream()
                                        .mapToInt(JsonNode::asInt)
                                        .sum());
            case FEED ->
                count(status.path("books"), "phase", "SYNCED") + " of "
                        + (status.path("books").size() + status.path("unserved").size()) + " books in sync";
            case CONNECT -> String.join(", ", status.path("connectors").findValuesAsText("name"));
            case RISK -> status.path("active").asBoolean() ? "active" : "standby";
            case CALC ->
                status.path("workers") + " workers, " + status.path("results").path("ok") + " results";
            case RUNNER -> String.join(", ", status.path("bots").findValuesAsText("name"));
            case VENUE ->
                status.path("markets").findValuesAsText("problem").stream()
                        .filter(problem -> !problem.isEmpty())
                        .collect(Collectors.joining("; "));
            case EDGE -> "";
        };
    }

    private static String diskForecast(JsonNode daysLeft) {
        return daysLeft.isNumber() ? String.format(Locale.ROOT, ", disk full in %.1f days", daysLeft.asDouble()) : "";
    }

    private static long count(JsonNode list, String field, String value) {
        return list.findValuesAsText(field).stream().filter(value::equals).count();
    }

    private String readiness() {
        if (!degraded()) {
            return ready ? "ready" : "NOT READY";
        }
        final boolean isEveryStrategyBlocked = headline.canTrade() == Headline.Verdict.NO
                && !headline.strategies().isEmpty();
        return isEveryStrategyBlocked ? "DEGRADED" : "DEGRADED, but able to trade";
    }

    public void print(Consumer<String> output) {
        final Consumer<String> lines = line -> output.accept(names.in(line));
        headline.lines().forEach(lines);
        lines.accept("cell " + name + (cellIdentity.isEmpty() ? "" : " (" + cellIdentity + ")") + ": "
                + readiness()
                + (leader == null ? ", no leader" : ", " + leader + " leads"));
        final List<List<String>> table = new ArrayList<>(List.of(List.of("PROCESS", "ADDRESS", "STATE", "DETAILS")));
        processes.forEach(row -> table.add(List.of(
                row.name(),
                row.address(),
                row.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                row.summary())));
        TextTable.write(table, table.getFirst().size(), lines);
        redundancy.lines().forEach(line -> lines.accept("redundancy: " + line));
        obstacles.forEach(obstacle -> lines.accept("cannot trade: " + obstacle));
        positions.stream()
                .filter(each -> !each.isShownBy(hedges))
                .forEach(each -> lines.accept("position: " + each.text()));
        HedgeLines.of(netPositions, hedges).forEach(lines);
        restrictions.forEach(restriction -> lines.accept("trading: " + HaltCauses.in(restriction)));
        warnings.forEach(warning -> lines.accept("warning: " + warning));
        processes.forEach(row -> row.warnings().forEach(warning -> lines.accept(row.label() + ": " + warning)));
    }
}
