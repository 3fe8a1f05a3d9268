package io.lockstep.cell.deploy.trading;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.parser.ConfigDocument;
import com.typesafe.config.parser.ConfigDocumentFactory;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes settings in a deployment file, and keeps its comments and layout. */
public final class DeploymentEdit {
    private static final String ACCOUNTS = "gateway.accounts";

    private final Path file;
    private ConfigDocument document;

    public DeploymentEdit(Path file) throws IOException {
        this.file = file;
        document = ConfigDocumentFactory.parseString(Files.readString(file));
    }

    /** @param value in HOCON */
    public DeploymentEdit set(String path, String value) {
        document = document.withValueText(path, value);
        return this;
    }

    /** @param entries each an object in HOCON */
    public DeploymentEdit setAccounts(List<String> entries) {
        return set(ACCOUNTS, entries.stream().collect(Collectors.joining("\n  ", "[\n  ", "\n]")));
    }

    /** The other entries stay unresolved, so that no secret from the environment is written. */
    public DeploymentEdit addAccounts(List<String> entries) throws IOException {
        try {
            final ConfigList listed = SettingsFile.read(file).content().getList(ACCOUNTS);
            if (file.toAbsolutePath().toString().equals(listed.origin().filename())) {
                return setAccounts(Stream.concat(
                                listed.stream().map(each -> each.render(ConfigRenderOptions.concise())),
                                entries.stream())
                        .toList());
            }
        } catch (ConfigException.Missing | ConfigException.NotResolved _) {
            // reported below, like a list in an included file
        }
        throw new IOException(ACCOUNTS + " is not a plain list in " + file
                + ". Add these entries yourself, and run lockstep apply: " + String.join(", ", entries));
    }

    public String text() {
        return document.render();
    }

    /** Atomically, because running processes read the file. Owner and permissions stay, also under sudo. */
    public static void replace(Path file, String text) throws IOException {
        DurableFiles.move(copyWith(file, file.getFileName() + ".new", text), file);
    }

    /** Writes a file beside another, with its owner and permissions. */
    public static Path copyWith(Path file, String name, String text) throws IOException {
        return Files.writeString(
                Files.copy(
                        file,
                        file.resolveSibling(name),
                        StandardCopyOption.REPLACE_EXISTING,
                        StandardCopyOption.COPY_ATTRIBUTES),
                text);
    }
}
