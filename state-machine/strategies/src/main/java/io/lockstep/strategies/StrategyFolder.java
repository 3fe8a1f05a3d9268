package io.lockstep.strategies;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The strategies that a member can run: those of the jars that people put into a folder, also while it runs. One that the log
 * comes to is kept beside the log. May be used by any thread.
 */
public final class StrategyFolder implements StrategyFactory {
    private static final String JAR = ".jar";

    /** A file as it was read. The jar is null where it cannot be used. */
    private record Known(
            FileTime changed, long size, @Nullable StrategyJar jar) {}

    private final Path folder;
    private final PathMatcher wanted;
    private final String where;
    private final KeptStrategies kept;
    private final Consumer<String> problems;
    private final Map<Path, Known> read = new HashMap<>();

    /** The latest version of each strategy that the log has used, by name. */
    private final Map<String, StrategyKind> used = new TreeMap<>();

    /**
     * Reads nothing yet.
     *
     * @param where a folder, a pattern like {@code strategies/*.jar}, or a single jar; there may be none
     * @param problems is told once of each jar that cannot be used
     */
    public StrategyFolder(String where, KeptStrategies kept, Consumer<String> problems) {
        this.where = where;
        this.kept = kept;
        this.problems = problems;
        final Path path = Path.of(where).toAbsolutePath();
        final Path parent = path.getParent();
        final boolean isFolder = parent == null || Files.isDirectory(path) || !where.endsWith(JAR);
        folder = parent == null || isFolder ? path : parent;
        wanted = FileSystems.getDefault().getPathMatcher("glob:" + (isFolder ? "*" + JAR : path.getFileName()));
    }

    /** Their names in the log, from the oldest file to the newest. A restored member has only those that its log has used. */
    public synchronized List<String> ids() {
        final List<StrategyKind> inFolder = kinds();
        return Stream.concat(
                        used.values().stream()
                                .filter(kind -> inFolder.stream()
                                        .noneMatch(other -> other.name().equals(kind.name()))),
                        inFolder.stream())
                .map(StrategyKind::id)
                .toList();
    }

    /** The jar of a strategy in the folder, by its {@link KeptStrategies#path}. */
    public synchronized byte[] jarAt(String path) throws IOException {
        return kinds().stream()
                .filter(kind -> KeptStrategies.path(kind.id()).equals(path))
                .findFirst()
                .orElseThrow(() -> new IOException("it has no file " + path))
                .jarContent();
    }

    @Override
    public @Nullable Quarantine quarantineAt(long position, long timeNs) {
        return kept.quarantineAt(position, timeNs);
    }

    /** @throws MissingStrategyError where the log has a strategy whose jar is missing here: nobody may go on without it */
    @Override
    public synchronized @Nullable Strategy create(String kind, StrategyContext context) {
        if (!Strategies.isOfJar(kind)) {
            return Strategies.create(kind, context);
        }
        StrategyKind found = kept.find(kind);
        if (found == null) {
            found = kinds().stream()
                    .filter(known -> known.id().equals(kind))
                    .findFirst()
                    .or(() -> read.keySet().stream()
                            .flatMap(file -> StrategyJar.namedByLog(file, kind).stream())
                            .filter(known -> known.id().equals(kind))
                            .findFirst())
                    .orElseThrow(
                            () -> new MissingStrategyError(
                                    "the log has the strategy " + kind + ", but no jar in " + where
                                            + " contains it. Restart this member while another one runs: it then fetches the jar"));
            kept.keep(found);
        }
        used.put(found.name(), found);
        return found.create(context);
    }

    /**
     * Checks a jar, and stores it as the newest version of its strategies.
     *
     * @return their names with the version
     * @throws StrategyJarException if the jar is invalid; nothing is stored then
     */
    public List<String> add(byte[] content) throws IOException {
        final Path part = DurableFiles.createDirectories(folder).resolve("upload-" + UUID.randomUUID() + ".part");
        try {
            Files.write(part, content, StandardOpenOption.CREATE_NEW);
            final List<StrategyKind> kinds = StrategyJar.admit(part, problems).kinds();
            final Path file = folder.resolve(kinds.getFirst().id() + JAR);
            if (!wanted.matches(file.getFileName())) {
                throw new IOException(file.getFileName() + " does not match the setting strategies = " + where
                        + ": set it to a folder");
            }
            DurableFiles.move(part, file);
            return kinds.stream().map(StrategyKind::id).toList();
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private List<StrategyKind> kinds() {
        final List<Known> all = new ArrayList<>();
        try {
            for (final Path file : files()) {
                all.add(known(file));
            }
        } catch (IOException e) {
            problems.accept("the strategies in " + where + " cannot be read: " + e);
        }
        return all.stream()
                .sorted(Comparator.comparing(Known::changed))
                .flatMap(known -> known.jar() == null ? List.<StrategyKind>of().stream() : known.jar().kinds().stream())
                .toList();
    }

    private List<Path> files() throws IOException {
        final List<Path> files = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> all =
                    Files.newDirectoryStream(folder, file -> wanted.matches(file.getFileName()))) {
                all.forEach(files::add);
            }
            files.sort(Comparator.naturalOrder());
        }
        return files;
    }

    private Known known(Path file) throws IOException {
        final FileTime changed = Files.getLastModifiedTime(file);
        final long size = Files.size(file);
        final Known before = read.get(file);
        if (before != null && before.changed().equals(changed) && before.size() == size) {
            return before;
        }
        StrategyJar jar = null;
        try {
            jar = StrategyJar.read(file);
        } catch (StrategyJarException e) {
            problems.accept(String.valueOf(e.getMessage()));
        }
        final Known now = new Known(changed, size, jar);
        read.put(file, now);
        return now;
    }
}
