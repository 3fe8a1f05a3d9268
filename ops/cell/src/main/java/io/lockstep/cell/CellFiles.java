package io.lockstep.cell;

import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.ConfigFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The named cell files: those of ops/config, and one that the demo writes from its options. */
public final class CellFiles {
    private CellFiles() {}

    /** Writes a cell into a directory, and returns the name under which {@link #load} finds it there. */
    public static String save(CellConfig cell, Path directory) throws IOException {
        Files.writeString(
                directory.resolve("cell-custom.conf"), new CellInstruments(cell, cell.instruments()).cellConf());
        return "custom";
    }

    /**
     * The standard cell, or the one in which a strategy trades alone.
     *
     * @param directory receives a copy of the file; a copy that is already there is used
     */
    public static CellConfig load(@Nullable String strategy, Path directory) throws IOException {
        if (strategy == null) {
            return CellConfig.load(null, List.of());
        }
        final String name = "cell-" + strategy + ".conf";
        final Path file = directory.resolve(name);
        if (Files.exists(file)) {
            return CellConfig.load(file, List.of());
        }
        try (InputStream in = ConfigFiles.class.getResourceAsStream("/io/lockstep/config/" + name)) {
            if (in == null) {
                throw new IOException("unknown strategy " + strategy + ": ops/config/" + name + " does not exist");
            }
            Files.copy(in, file);
        }
        return CellConfig.load(file, List.of());
    }
}
