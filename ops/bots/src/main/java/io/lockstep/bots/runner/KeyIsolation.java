package io.lockstep.bots.runner;

import io.lockstep.codecs.Principals;
import io.lockstep.process.RuntimeDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps venue keys and other secrets away from bots. */
final class KeyIsolation {
    private static final Set<String> INHERITED = Set.of(
            "PATH",
            "HOME",
            "LANG",
            "LC_ALL",
            "TZ",
            "TMPDIR",
            "VIRTUAL_ENV",
            "SSL_CERT_FILE",
            "NO_PROXY",
            "no_proxy",
            "LOCKSTEP_PYTHON",
            "LOCKSTEP_HISTORY");

    private KeyIsolation() {}

    /** The runner's variables that a bot may see. */
    static Map<String, String> environment(Map<String, String> own, List<String> alsoInherited) {
        return own.entrySet().stream()
                .filter(each -> INHERITED.contains(each.getKey()) || alsoInherited.contains(each.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The content of a principals file with no secret but this one. */
    static String principalsFile(Principals.Principal principal) {
        return principal.name() + " " + principal.role() + " " + HexFormat.of().formatHex(principal.secret()) + "\n";
    }

    /**
     * @param parents the directories that contain runtime directories
     * @throws IOException if a gateway runs as this user, whose files and environment a bot could read
     */
    static void requireNoGateway(List<Path> parents) throws IOException {
        for (final Path parent : parents) {
            try (DirectoryStream<Path> gateways = Files.newDirectoryStream(parent, "lockstep-[0-9]*-gateway-*")) {
                for (final Path gateway : gateways) {
                    if (RuntimeDirectory.isOfThisUser(gateway) && !RuntimeDirectory.isAbandoned(gateway)) {
                        throw new IOException(
                                "an order gateway runs as this user, so a bot could read its venue keys: run the"
                                        + " runner as another user or on another machine. For paper trading, set runner.beside-gateway = true");
                    }
                }
            }
        }
    }
}
