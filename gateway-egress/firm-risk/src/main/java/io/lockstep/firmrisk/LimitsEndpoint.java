package io.lockstep.firmrisk;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.typesafe.config.Config;
import io.lockstep.firmrisk.budget.FirmLimit;
import io.lockstep.firmrisk.budget.FirmPolicy;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.FirmLimits;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The service's side of {@link FirmLimits}. It holds the policy in force. */
final class LimitsEndpoint implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(LimitsEndpoint.class);

    private final Path file;
    private final List<String> overrides;
    private final Config startSettings;
    private volatile FirmPolicy policy;

    /** @param overrides the process's {@code --set} options */
    LimitsEndpoint(Path file, List<String> overrides, FirmPolicy policy) {
        this.file = Firm.homeOf(FirmFile.withoutCell(file));
        this.overrides = overrides;
        this.policy = policy;
        startSettings = otherSettings();
    }

    FirmPolicy policy() {
        return policy;
    }

    private Config otherSettings() {
        return FirmLimits.section(file).withoutPath("limits");
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try {
            if (!exchange.getRequestURI().getPath().equals(FirmLimits.ROUTE + FirmLimits.checksum(file))) {
                throw new IllegalArgumentException("its " + FirmFile.withoutCell(file)
                        + " has other limits. Copy the file to its machine, and apply again");
            }
            final FirmPolicy wanted = RiskConfig.load(file, overrides).policy();
            if (!wanted.currency().equals(policy.currency())) {
                throw new IllegalArgumentException(
                        "the currency has changed, which needs a restart: run lockstep upgrade");
            }
            final List<String> changes = changes(policy.limits(), wanted.limits());
            if (exchange.getRequestMethod().equals("PUT")) {
                changes.forEach(LOG::info);
                adopt(wanted.limits());
            }
            StatusServer.answer(exchange, HttpURLConnection.HTTP_OK, "text/plain", String.join("\n", changes));
        } catch (RuntimeException e) {
            StatusServer.answer(
                    exchange, HttpURLConnection.HTTP_CONFLICT, "text/plain", String.valueOf(e.getMessage()));
        }
    }

    private void adopt(List<FirmLimit> limits) {
        final FirmPolicy old = policy;
        policy = new FirmPolicy(old.currency(), limits, old.accounts(), old.lifetimeNs(), old.venueTimeoutNs());
        if (otherSettings().equals(startSettings)) { // so that doctor asks for no restart
            final Map<String, String> checksums =
                    new TreeMap<>(ProcessInfo.now().settings());
            checksums.compute(
                    ProcessKind.RISK.section(),
                    (section, _) -> SettingsFile.read(file).checksums().get(section));
            ProcessInfo.startedWith(checksums);
        }
    }

    private static List<String> changes(List<FirmLimit> before, List<FirmLimit> after) {
        return Stream.concat(before.stream(), after.stream())
                .filter(limit -> before.contains(limit) != after.contains(limit))
                .map(limit ->
                        "firm limit " + limit.name() + ": " + amount(before, limit) + " → " + amount(after, limit))
                .distinct()
                .toList();
    }

    private static String amount(List<FirmLimit> limits, FirmLimit like) {
        return limits.stream()
                .filter(limit -> limit.kind() == like.kind() && limit.name().equals(like.name()))
                .map(limit -> BigDecimal.valueOf(limit.units(), 8)
                        .stripTrailingZeros()
                        .toPlainString())
                .findFirst()
                .orElse("none");
    }
}
