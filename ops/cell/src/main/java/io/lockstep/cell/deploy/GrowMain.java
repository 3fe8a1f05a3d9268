package io.lockstep.cell.deploy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.cell.deploy.up.LocalProcess;
import io.lockstep.clusternode.backup.MemberCopy;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.LocalHost;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep grow}. */
@Command(
        name = "lockstep grow",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Spreads a stopped cell of one member over three or five machines. It changes the deployment file, and creates the secrets and logs of the new processes here, for you to copy.",
        footer = {"", "Exit codes: 0 done, 1 failed, 2 invalid options or settings.", "More: ops/runbooks/grow.md"})
public final class GrowMain extends DeploymentCommand {
    @Option(
            names = "--hosts",
            split = ",",
            required = true,
            paramLabel = "HOST",
            description = "The machines' addresses on their private network, this one first.")
    private List<String> hosts = List.of();

    public static void main(String[] args) {
        System.exit(new CommandLine(new GrowMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final Deployment old = deployment();
        final DeployedProcess member = old.all(ProcessKind.MEMBER).getFirst();
        final Layout layout = new Layout(hosts, member.address().port());
        if (old.all(ProcessKind.MEMBER).size() > 1
                || FirmFile.cellOf(old.file()) != null
                || !old.all(ProcessKind.GATEWAY).stream().allMatch(gateway -> gateway.id() == 1)) {
            throw new IllegalArgumentException("only a single cell with one member and the gateway 1 can grow");
        } else if (hosts.size() == 1 || !LocalHost.owns(layout.hosts().getFirst())) {
            throw new IllegalArgumentException(
                    "--hosts takes three or five machines, this one first, but got " + hosts);
        } else if (LocalProcess.isUnderUp(old)) {
            throw new IOException("lockstep up is running: stop it first");
        }
        final Path secrets = old.secretsDirectory()
                .orElseThrow(() -> new IllegalArgumentException(
                        "deployment.secrets must be a directory, to create the new secrets in"));
        final Path draft =
                DeploymentEdit.copyWith(old.file(), old.file().getFileName() + ".draft", spread(old, layout));
        try (DataDirectory source = new DataDirectory(old.dataDirOf(member))) {
            final Deployment next = Deployment.load(draft);
            for (final DeployedProcess process : next.processes()) {
                if (process.kind().hasIdOption() && Files.notExists(secrets.resolve(process.name()))) {
                    Principals.create(secrets.resolve(process.name()), List.of(process.name()));
                }
                if (process.kind() == ProcessKind.MEMBER && process.id() > 0) {
                    MemberCopy.make(source.path(), next.dataDirOf(process));
                    new LogEndMarkers(next.dataDirOf(process)).copyFrom(source.path());
                    print(process.host() + " needs " + next.dataDirOf(process));
                }
            }
            DurableFiles.move(draft, old.file());
        } finally {
            Files.deleteIfExists(draft);
        }
        print("Move each log to its machine, with a copy of the .conf files and " + secrets
                + ". Then run lockstep up on all.");
        return 0;
    }

    /** Without create-before, a machine that lacks its copy refuses to start. */
    private static String spread(Deployment old, Layout layout) throws IOException {
        final DeploymentEdit edit = new DeploymentEdit(old.file()).set("deployment.create-before", "\"\"");
        final Config present = ConfigFiles.load(Deployment.SECTION, old.file(), List.of());
        layout.withRunners().forEach((setting, value) -> {
            if (!List.of("", Map.of()).contains(present.getAnyRef(setting))) {
                edit.set("deployment." + setting, value);
            }
        });
        final Map<ProcessKind, String> others = Map.of(
                ProcessKind.CONNECT,
                "connectors",
                ProcessKind.CALC,
                "calc",
                ProcessKind.BACKUP,
                "backup",
                ProcessKind.OFFSITE,
                "offsite",
                ProcessKind.RISK,
                "risk");
        others.forEach((kind, setting) -> {
            if (!old.all(kind).isEmpty()) {
                edit.set(
                        "deployment." + setting,
                        present.getValue(setting)
                                .render(ConfigRenderOptions.concise())
                                .replace(
                                        '"' + old.hosts().getFirst() + ":",
                                        '"' + layout.hosts().getFirst() + ":"));
            }
        });
        return edit.text();
    }
}
