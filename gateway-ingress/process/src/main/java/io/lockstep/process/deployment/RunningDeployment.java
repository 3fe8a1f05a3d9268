package io.lockstep.process.deployment;

import com.typesafe.config.ConfigRenderOptions;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.RuntimeDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A deployment with a process on this machine. Each service announces its deployment file in a runtime directory, with the operator's
 * settings of every cell, so that {@code kill} works from any directory and while the file is invalid.
 *
 * @param cells by name, a file with the operator's settings as they were when the process started
 */
public record RunningDeployment(Path file, Map<String, Path> cells) {
    private static final String ROLE = "deployment";
    private static final String PATH_FILE = "path";
    private static final String SUFFIX = ".conf";

    /** Returns the directory to close when the service ends; null without a deployment. A failure must not keep it from starting. */
    public static @Nullable RuntimeDirectory announce(@Nullable Path file) {
        RuntimeDirectory runtime = null;
        try {
            if (file != null
                    && SettingsFile.read(file).isDeployment()
                    && ConfigFiles.load(Deployment.SECTION, file, List.of()).getBoolean("announce")) {
                runtime = new RuntimeDirectory(ROLE);
                write(file, runtime.path());
            }
        } catch (IOException | RuntimeException e) {
            System.err.println("warning: lockstep kill will need --config and a valid file: " + e.getMessage());
        }
        return runtime;
    }

    /** The path is written last, and marks the announcement as complete. */
    public static void write(Path file, Path directory) throws IOException {
        final Path whole = FirmFile.withoutCell(file).toAbsolutePath().normalize();
        for (final Deployment cell : Firm.load(whole).cells()) {
            Files.writeString(
                    directory.resolve(cell.name() + SUFFIX),
                    ConfigFiles.load("operator", cell.file(), List.of())
                            .atKey("operator")
                            .root()
                            .render(ConfigRenderOptions.concise()));
        }
        DurableFiles.replace(directory.resolve(PATH_FILE), whole.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** The newest announcement of each file. Those of other users are not trusted. */
    public static List<RunningDeployment> find(List<Path> parents) {
        final List<Path> directories = parents.stream()
                .flatMap(parent -> list(parent, "lockstep-[0-9]+-" + ROLE + "[.0-9]*"))
                .sorted(Comparator.comparingLong(each -> each.toFile().lastModified()))
                .toList();
        final Map<Path, RunningDeployment> found = new TreeMap<>();
        for (final Path directory : directories) {
            try {
                if (!Files.isSymbolicLink(directory)
                        && RuntimeDirectory.isOfThisUser(directory)
                        && !RuntimeDirectory.isAbandoned(directory)) {
                    final Path file = Path.of(Files.readString(directory.resolve(PATH_FILE)));
                    final Map<String, Path> cells = new TreeMap<>();
                    list(directory, ".*[.]conf")
                            .forEach(cell -> cells.put(cell.toFile().getName().replace(SUFFIX, ""), cell));
                    if (!cells.isEmpty()) {
                        found.put(canonical(file), new RunningDeployment(file, cells));
                    }
                }
            } catch (IOException _) {
                // its process is starting or ending
            }
        }
        return List.copyOf(found.values());
    }

    /** Whether a path, which may name one cell, refers to this deployment's file. */
    public boolean isAt(Path path) {
        return canonical(file).equals(canonical(FirmFile.withoutCell(path)));
    }

    private static Path canonical(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException _) {
            return file.toAbsolutePath().normalize();
        }
    }

    private static Stream<Path> list(Path directory, String pattern) {
        return Stream.ofNullable(directory.toFile().list((_, name) -> name.matches(pattern)))
                .flatMap(Stream::of)
                .map(directory::resolve);
    }
}
