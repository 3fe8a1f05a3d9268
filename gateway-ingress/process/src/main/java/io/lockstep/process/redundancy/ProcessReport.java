package io.lockstep.process.redundancy;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.ClockOffset;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The responses of one process.
 *
 * @param isReady by its {@code /health}
 * @param status null if it does not respond
 * @param clock null if it is unknown
 * @param info null if it is unknown
 */
public record ProcessReport(
        DeployedProcess process,
        boolean isReady,
        @Nullable JsonNode status,
        Takeover takeover,
        @Nullable ClockOffset clock,
        @Nullable ProcessInfo info) {
    static ProcessReport query(DeployedProcess process, StatusClient http) {
        return http.tryGet(process.status(), "/health")
                .map(health -> complete(
                        process,
                        health.statusCode() == HttpURLConnection.HTTP_OK,
                        http.page(process.status(), "/status")
                                .map(StatusJson::tree)
                                .orElse(null),
                        http))
                .orElseGet(() -> complete(process, false, null, http));
    }

    /** Queries the rest, for a caller that has the health and status. */
    public static ProcessReport complete(
            DeployedProcess process, boolean isReady, @Nullable JsonNode status, StatusClient http) {
        if (status == null || Service.of(process).isEmpty()) {
            return new ProcessReport(process, isReady, status, Takeover.NO_FAULTS, null, null);
        }
        return new ProcessReport(
                process,
                isReady,
                status,
                http.page(process.status(), Takeover.ROUTE)
                        .flatMap(json -> StatusJson.read(json, Takeover.class))
                        .orElse(Takeover.NO_FAULTS),
                ClockOffset.measure(http, process.status()).orElse(null),
                http.page(process.status(), ProcessInfo.ROUTE)
                        .flatMap(json -> StatusJson.read(json, ProcessInfo.class))
                        .orElse(null));
    }

    String label() {
        return process.label();
    }

    /** A clock is wrong if it differs from those of most other members, because orders carry the leader's time. */
    Optional<Takeover.Fault> clockFault(List<ProcessReport> members) {
        final ClockOffset own = clock;
        if (own == null) {
            return Optional.empty();
        }
        final List<ClockOffset> others = members.stream()
                .filter(each -> !each.process.equals(process))
                .flatMap(each -> Stream.ofNullable(each.clock))
                .toList();
        final List<ClockOffset> differing =
                others.stream().filter(own::differsFrom).toList();
        return differing.size() * 2 <= others.size()
                ? Optional.empty()
                : Optional.of(new Takeover.Fault(
                        "has a clock that is " + own.describe(differing.getFirst())
                                + (others.size() == 1
                                        ? " the only member that it can be compared with"
                                        : " the members' clocks"),
                        "Synchronise its machine's clock, for example with timedatectl set-ntp true. Then run lockstep process restart "
                                + process.name() + " there."));
    }

    boolean responds() {
        return status != null;
    }

    /** A notifier works even while another connector fails its process's health check. */
    boolean isHealthy() {
        return process.kind() == ProcessKind.CONNECT
                ? notifier()
                        .anyMatch(each -> List.of("ACTIVE", "STANDBY")
                                .contains(each.path("state").asText()))
                : isReady && responds() && damage().isEmpty();
    }

    /** Whether it is a {@code connect} process that runs only other connectors. */
    boolean lacksNotifier() {
        return list("connectors").findAny().isPresent() && notifier().findAny().isEmpty();
    }

    private Stream<JsonNode> notifier() {
        return list("connectors").filter(each -> each.path("name").asText().equals("notify"));
    }

    /** A sentence with a remedy for each of a member's damaged files. */
    List<String> damage() {
        return list("damage").map(JsonNode::asText).toList();
    }

    /** A gateway's accounts, a feed's instruments or a runner's bots, and whether it can serve each now. */
    Map<String, Boolean> assignments() {
        final Map<String, Boolean> all = new TreeMap<>();
        if (process.kind() == ProcessKind.GATEWAY) {
            list("accounts")
                    .forEach(each -> all.put(
                            "account " + each.path("id"),
                            each.path("venue").path("up").asBoolean()
                                    && each.path("problem").asText().isEmpty()));
        } else if (process.kind() == ProcessKind.FEED) {
            Stream.concat(list("unserved"), list("books"))
                    .forEach(each -> all.put(
                            "instrument " + each.path("instrument"),
                            each.path("phase").asText().equals("SYNCED")));
        } else if (process.kind() == ProcessKind.RUNNER) {
            // A standby runner loads each bot too, so a missing interpreter or package shows before a takeover.
            list("bots")
                    .filter(each -> !each.path("state").asText().startsWith("STOP"))
                    .forEach(each -> all.put(
                            "bot " + each.path("name").asText(),
                            !each.path("state").asText().equals("BACKOFF")));
        }
        return all;
    }

    /** The state of a gateway's first venue session that is down. */
    Optional<String> sessionFailure() {
        return list("accounts")
                .map(each -> each.path("venue"))
                .filter(session -> !session.path("up").asBoolean())
                .map(session -> session.path("condition").asText())
                .filter(condition -> !condition.isEmpty())
                .findFirst();
    }

    /** A kill file is deliberate, so it is a fault only while the lease holder has none. */
    Optional<Takeover.Fault> killFileFault(List<ProcessReport> gateways) {
        return killFiles(false)
                .filter(_ -> gateways.stream()
                        .allMatch(each -> each.killFiles(true).findAny().isEmpty()))
                .findFirst()
                .map(file -> new Takeover.Fault(
                        "has the kill file " + file + ", which would block its orders",
                        "Delete the file, unless that is intended."));
    }

    private Stream<String> killFiles(boolean ofLeaseHolder) {
        return list("accounts")
                .filter(each -> (each.path("epoch").asLong() != 0) == ofLeaseHolder)
                .flatMap(each -> each.path("killFiles").valueStream())
                .map(JsonNode::asText);
    }

    private Stream<JsonNode> list(String field) {
        return status == null ? Stream.empty() : status.path(field).valueStream();
    }
}
