package io.lockstep.process.redundancy;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The responses of one process.
 *
 * @param isReady by its {@code /health}
 * @param status null if it does not respond
 */
public record ProcessReport(
        DeployedProcess process, boolean isReady, @Nullable JsonNode status) {
    static ProcessReport query(DeployedProcess process, StatusClient http) {
        return http.tryGet(process.status(), "/health")
                .map(health -> new ProcessReport(
                        process,
                        health.statusCode() == HttpURLConnection.HTTP_OK,
                        http.page(process.status(), "/status")
                                .map(StatusJson::tree)
                                .orElse(null)))
                .orElseGet(() -> new ProcessReport(process, false, null));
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

    /** A gateway's accounts or a feed's instruments, and whether it can serve each now. */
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
        }
        return all;
    }

    private Stream<JsonNode> list(String field) {
        return status == null ? Stream.empty() : status.path(field).valueStream();
    }
}
