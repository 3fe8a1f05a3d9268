package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Principals;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.UsersCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stores this machine's deployment file on the members, and compares it with their {@link AppliedCopy}. */
public record AppliedDeployment(Deployment deployment, OperatorConfig operator) {
    /** Covers the sections that {@code apply} reads. */
    public static String checksum(Path file) {
        final Map<String, String> sections = SettingsFile.read(file).checksums();
        return sections.get("cell") + " " + sections.get(ListedStrategies.SECTION);
    }

    /** Why this machine's file may be outdated. On the machine of the last {@code apply}, a difference is a new edit. */
    public Optional<String> conflict() throws IOException {
        return deployment.hosts().size() == 1
                ? Optional.empty()
                : AppliedCopy.in(AppliedCopy.latest(operator.cluster(), principal()))
                        .filter(copy -> !copy.machine().equals(machine())
                                && !copy.checksum().equals(checksum(deployment.file())))
                        .map(copy -> "the last apply ran on " + copy.machine() + ", with other settings than "
                                + deployment.file() + " has. An apply of this file can undo them");
    }

    /** Never fails, because the changes have taken effect. */
    void store(Consumer<String> output) {
        if (deployment.hosts().size() == 1) {
            return;
        }
        try {
            final long version = Math.max(
                    System.currentTimeMillis(),
                    AppliedCopy.latest(operator.cluster(), principal()).version() + 1);
            final UsersCopy copy = new AppliedCopy(machine(), checksum(deployment.file()), files(deployment.file()))
                    .withVersion(version);
            final long stored = AppliedCopy.exchange(operator.cluster(), principal(), copy).stream()
                    .filter(each -> each.version() == version)
                    .count();
            if (2 * stored <= operator.cluster().members().size()) {
                throw new IOException("only " + stored + " of them accepted it");
            }
        } catch (IOException | RuntimeException e) {
            output.accept("copy " + FirmFile.withoutCell(deployment.file())
                    + " to the other machines: the members do not keep it (" + e.getMessage() + ")");
        }
    }

    /** The text of the whole file and its includes, by their paths from its directory. */
    public static Map<String, String> files(Path deploymentFile) throws IOException {
        final Path file = FirmFile.withoutCell(deploymentFile).toAbsolutePath().normalize();
        final Map<String, String> files = new TreeMap<>();
        for (final Path each : SettingsFile.withIncludes(file)) {
            final String name = file.resolveSibling("").relativize(each).toString();
            if (each.equals(file) || isKeptInclude(name)) {
                files.put(name, Files.readString(each));
            }
        }
        return files;
    }

    /** Only settings below the deployment file's directory. Secrets are rotated without an {@code apply}, so a copy could be outdated. */
    public static boolean isKeptInclude(String name) {
        final Path path = Path.of(name);
        return name.matches(".+\\.(conf|json|properties)")
                && !path.isAbsolute()
                && Stream.of("..", "secrets").noneMatch(path.normalize()::startsWith);
    }

    private String machine() {
        return deployment.local().stream()
                .map(DeployedProcess::host)
                .findFirst()
                .orElse("a machine outside the cell");
    }

    private Principals.Principal principal() throws IOException {
        return operator.principals().read().require(operator.principal());
    }
}
