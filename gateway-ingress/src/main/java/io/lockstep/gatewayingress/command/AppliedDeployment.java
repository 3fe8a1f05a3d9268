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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stores this machine's deployment file on the members, and compares it with their {@link AppliedCopy}. */
public record AppliedDeployment(Deployment deployment, OperatorConfig operator) {
    private static final Pattern INCLUDE = Pattern.compile("\\binclude\\s+(?:required\\()?\"([\\w.-]+\\.conf)\"");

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
            if (FirmFile.cellOf(deployment.file()) != null) {
                throw new IOException("it has several cells");
            }
            final long version = Math.max(
                    System.currentTimeMillis(),
                    AppliedCopy.latest(operator.cluster(), principal()).version() + 1);
            final UsersCopy copy =
                    new AppliedCopy(machine(), checksum(deployment.file()), files()).withVersion(version);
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

    private Map<String, String> files() throws IOException {
        final String text = Files.readString(deployment.file());
        final Map<String, String> files =
                new TreeMap<>(Map.of(String.valueOf(deployment.file().getFileName()), text));
        for (final Matcher include = INCLUDE.matcher(text); include.find(); ) {
            final Path file = deployment.file().resolveSibling(include.group(1));
            if (Files.exists(file)) { // the line may be a comment
                files.put(include.group(1), Files.readString(file));
            }
        }
        return files;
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
