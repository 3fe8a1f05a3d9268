package io.lockstep.bots.runner;

import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.RunnerReport;
import io.lockstep.edge.desk.MemberPackages;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** For a runner that the deployment lists. It needs no edge, which would be a single point of failure, and prints the bots' output itself. */
final class MemberAssignments implements AssignmentSource {
    private final StatusClient http = new StatusClient(Duration.ofSeconds(3));
    private final ClusterAddress cluster;
    private final PrincipalsSource principals;
    private final Consumer<String> output;
    private DeployedBots latest = new DeployedBots("", false, 0, List.of());

    MemberAssignments(ClusterAddress cluster, PrincipalsSource principals, Consumer<String> output) {
        this.cluster = cluster;
        this.principals = principals;
        this.output = output;
    }

    @Override
    public Assignments exchange(RunnerReport report) throws IOException {
        final DeployedBots response = DeployedBots.query(cluster, http);
        report.bots()
                .forEach(bot -> bot.log().stream()
                        .filter(line -> !line.text().startsWith(Supervisor.EVENT_PREFIX))
                        .forEach(line -> output.accept(
                                line.text().startsWith(bot.name() + ": ")
                                        ? line.text()
                                        : bot.name() + ": " + line.text())));
        final boolean isOtherCell =
                latest.isCurrent() && !response.cellIdentity().equals(latest.cellIdentity());
        if (isOtherCell || response.timeNs() >= latest.timeNs()) {
            latest = response;
        }
        // A bot's process is bound to its cell, so all restart when another cell takes its address.
        return new Assignments(
                "",
                latest.bots().stream()
                        .filter(bot -> bot.isStarted() && !isOtherCell)
                        .map(bot -> new Assignments.Bot(bot.name(), bot.version(), bot.digest()))
                        .toList());
    }

    @Override
    public byte[] download(Assignments.Bot bot) throws IOException {
        return MemberPackages.load(cluster, principals.read().require("bot-" + bot.name()), bot.digest());
    }
}
