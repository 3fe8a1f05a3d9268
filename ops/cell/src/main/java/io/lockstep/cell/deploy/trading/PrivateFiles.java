package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The files and directories of a deployment that its bots must not read. */
public final class PrivateFiles {
    private PrivateFiles() {}

    public static List<Path> of(Deployment deployment) {
        final Path file = deployment.file();
        final List<Path> paths = new ArrayList<>(List.of(file, deployment.dataDir()));
        deployment.secretsDirectory().ifPresent(paths::add);
        try {
            for (final Config account : ConfigFiles.loadPartly("gateway", file).getConfigList("accounts")) {
                Stream.of("api-key-file", "key-file", "passphrase-file")
                        .filter(key ->
                                account.hasPath(key) && !account.getString(key).isEmpty())
                        .forEach(key -> paths.add(file.resolveSibling(account.getString(key))));
            }
        } catch (ConfigException.NotResolved _) {
            // The path is in an environment variable that only the gateway has.
        }
        // A Freqtrade configuration often holds exchange keys, and is often world-readable.
        final Config strategies = ConfigFiles.loadPartly("trading", file).getConfig("strategies");
        strategies.root().keySet().stream()
                .map(name -> ConfigUtil.joinPath(name, "freqtrade-config"))
                .filter(strategies::hasPath)
                .forEach(key -> paths.add(file.resolveSibling(strategies.getString(key))));
        return paths.stream().map(Path::normalize).toList();
    }
}
