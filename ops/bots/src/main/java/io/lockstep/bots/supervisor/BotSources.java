package io.lockstep.bots.supervisor;

import io.lockstep.edge.bots.BotPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects a bot's files from one Python file or a project folder. */
final class BotSources {
    static final String USUAL_ENTRY = "bot.py";

    private static final Set<String> SKIPPED = Set.of("__pycache__", "node_modules", BotPackage.MANIFEST);
    /** A PEM private key, or a line of a principals file. */
    private static final Pattern SECRET = Pattern.compile(
            "-----BEGIN [A-Z ]*PRIVATE KEY-----|(?m)^\\S{1,64} (MEMBER|FEED|GATEWAY|OPERATOR|READER) [0-9a-f]{32}");

    private final Map<String, byte[]> files = new TreeMap<>();
    private long bytes;

    private BotSources() {}

    /** The name of the folder or file, spelled as a bot's name. The file bot.py is named after its folder. */
    static String name(Path source) {
        final Path whole = source.toAbsolutePath().normalize();
        return String.valueOf((whole.endsWith(USUAL_ENTRY) ? whole.resolve("..").normalize() : whole).getFileName())
                .replaceFirst("\\.py$", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[_ .]", "-");
    }

    /** @param entry null is the file itself, or bot.py in a folder */
    static BotPackage collect(Path source, @Nullable String entry, Map<String, String> params) throws IOException {
        final BotSources sources = new BotSources();
        final String file = Files.isDirectory(source) ? USUAL_ENTRY : String.valueOf(source.getFileName());
        if (Files.isDirectory(source)) {
            if (entry == null && Files.notExists(source.resolve(USUAL_ENTRY))) {
                throw new IOException(source + " has no " + USUAL_ENTRY + ": name the bot's file with --entry");
            }
            sources.addFolder(source, "");
        } else if (Files.isRegularFile(source)) {
            sources.addFile(source, file);
        } else {
            throw new IOException(source + " does not exist: name a Python file or a folder");
        }
        return new BotPackage(
                new BotPackage.Manifest(entry == null ? file : entry, new TreeMap<>(params)), sources.files);
    }

    /** Skips hidden files, caches and virtual environments. */
    private void addFolder(Path folder, String prefix) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            for (final Path child : children.toList()) {
                final String name = String.valueOf(child.getFileName());
                if (name.startsWith(".") || SKIPPED.contains(name) || Files.exists(child.resolve("pyvenv.cfg"))) {
                    continue;
                }
                if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                    addFolder(child, prefix + name + "/");
                } else if (Files.isRegularFile(child, LinkOption.NOFOLLOW_LINKS)) {
                    addFile(child, prefix + name);
                } else {
                    throw new IOException(child + " is a link or a special file: replace it with a copy, or remove it");
                }
            }
        }
    }

    private void addFile(Path file, String path) throws IOException {
        bytes += Files.size(file);
        if (bytes > BotPackage.MAX_UNPACKED_BYTES || files.size() == BotPackage.MAX_FILES) {
            throw BotPackage.tooLarge();
        }
        final byte[] content = Files.readAllBytes(file);
        if (SECRET.matcher(new String(content, StandardCharsets.ISO_8859_1)).find()) {
            throw new IOException(
                    file + " contains a private key or a principal's secret: move it out of the bot's folder");
        }
        files.put(path, content);
    }
}
