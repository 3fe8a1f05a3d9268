package io.lockstep.gatewayingress.command;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.FirmLimits;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;

/** The part of {@code apply} that makes each risk service adopt the file's {@link FirmLimits}. */
record FirmApply(Path file, boolean isDryRun, PrintWriter out, PrintWriter err) {
    /** @return 1 if a service refused. One that is down reads its file when it starts */
    int run() {
        int exitCode = 0;
        for (final DeployedProcess service :
                Deployment.load(Firm.homeOf(FirmFile.withoutCell(file))).all(ProcessKind.RISK)) {
            try (StatusClient client = new StatusClient(Duration.ofSeconds(10))) {
                final URI uri = URI.create("http://" + service.status() + FirmLimits.ROUTE + FirmLimits.checksum(file));
                final HttpResponse<String> response = client.send(isDryRun ? "GET" : "PUT", uri);
                switch (response.statusCode()) {
                    case HttpURLConnection.HTTP_OK ->
                        response.body()
                                .lines()
                                .forEach(change -> out.println(
                                        service.name() + (isDryRun ? ": to change: " : ": applied: ") + change));
                    case HttpURLConnection.HTTP_NOT_FOUND -> warn(service, "runs an older release");
                    default -> {
                        err.println(
                                "lockstep command: " + service.name() + " keeps its firm limits: " + response.body());
                        exitCode = 1;
                    }
                }
            } catch (IOException _) {
                warn(service, "does not respond at " + service.status());
            }
        }
        return exitCode;
    }

    private void warn(DeployedProcess service, String reason) {
        err.println("warning: " + service.name() + " " + reason
                + ", so changed firm limits apply there only after its next start");
    }
}
