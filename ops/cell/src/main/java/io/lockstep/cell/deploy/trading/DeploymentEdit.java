package io.lockstep.cell.deploy.trading;

import com.typesafe.config.parser.ConfigDocument;
import com.typesafe.config.parser.ConfigDocumentFactory;
import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Changes settings in a deployment file, and keeps its comments and layout. */
public final class DeploymentEdit {
    private ConfigDocument document;

    public DeploymentEdit(Path file) throws IOException {
        document = ConfigDocumentFactory.parseString(Files.readString(file));
    }

    /** @param value in HOCON */
    public DeploymentEdit set(String path, String value) {
        document = document.withValueText(path, value);
        return this;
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
