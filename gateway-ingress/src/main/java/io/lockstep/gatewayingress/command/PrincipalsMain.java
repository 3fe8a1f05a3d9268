package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.SecretRotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep principals}: creates the file of names, roles and secrets with which processes authenticate. */
@Command(
        name = "lockstep principals",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Creates the principals file, with a new secret for each name. Only its owner can read it. Also rotates secrets.",
        footer = {"", "Exit codes: 0 written, 2 the file already exists, lacks the name, or cannot be written."})
public final class PrincipalsMain implements Callable<Integer> {
    /** The processes of a cell of three members. */
    public static final List<String> STANDARD =
            List.of("member-0", "member-1", "member-2", "feed", "gateway-1", "gateway-2", "operator", "operator-2");

    @Parameters(
            paramLabel = "FILE",
            description = "Where to write it. All processes look for data/principals by default.")
    @SuppressWarnings("NullAway.Init")
    private Path file;

    @Option(
            names = "--names",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Names, each beginning with its role: member, feed, gateway, operator, reader, risk or bot (default: ${DEFAULT-VALUE}).")
    private List<String> names = STANDARD;

    @Option(names = "--force", description = "Replace an existing file. All processes then need the new one.")
    private boolean force;

    @Option(
            names = "--rotate",
            paramLabel = "NAME",
            description = "Add a new secret for this name to an existing file. Members accept the old and the new one.")
    private @Nullable String rotated;

    @Option(
            names = "--revoke-old",
            paramLabel = "NAME",
            description =
                    "Remove all but the newest secret of this name. The leader closes sessions that used an old one.")
    private @Nullable String revoked;

    @Option(
            names = "--split",
            description =
                    "Replace an existing file by a directory with one file for each name, so that no file holds two operators' secrets.")
    private boolean splits;

    public static void main(String[] args) {
        System.exit(new CommandLine(new PrincipalsMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            if (rotated != null) {
                SecretRotation.addSecret(file, rotated);
                System.out.println("added a new secret for " + rotated + ". Copy " + file + " to all members, restart "
                        + rotated + " with it, then run --revoke-old " + rotated);
            }
            if (revoked != null) {
                System.out.println("removed " + SecretRotation.revokeOldSecrets(file, revoked) + " old secret(s) of "
                        + revoked + ". Copy " + file + " to all members");
            }
            if (splits) {
                SecretRotation.split(file);
                System.out.println(file + " now has one file for each name. Give each person only their own");
            }
            if (rotated != null || revoked != null || splits) {
                return 0;
            }
            if (Files.exists(file) && !force) {
                throw new IOException(
                        file
                                + " already exists. Use --force to replace it; processes that have the old secrets can then no longer authenticate");
            }
            final Path parent = file.toAbsolutePath().getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            Principals.create(file, names);
            System.out.println("created " + file + " with secrets for " + String.join(", ", names));
            return 0;
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("lockstep principals: " + e.getMessage());
            return 2;
        }
    }
}
