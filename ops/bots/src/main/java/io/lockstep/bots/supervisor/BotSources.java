package io.lockstep.bots.supervisor;

import io.lockstep.edge.bots.BotPackage;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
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
            "-----BEGIN [A-Z ]*PRIVATE KEY-----|(?m)^\\S{1,64} (MEMBER|FEED|GATEWAY|OPERATOR|READER|RISK|BOT) [0-9a-f]{32}");

    private static final Pattern EXCHANGE_SECTION = Pattern.compile("\"exchange\"\\s*:\\s*\\{");
    private static final Pattern EXCHANGE_KEY =
            Pattern.compile("(?i)\"((api_?|private_?)?key|secret|password)\"\\s*:\\s*\"[^\"]");

    private final Map<String, byte[]> files = new TreeMap<>();
    private final @Nullable Path freqtradeConfig;
    private long bytes;

    private BotSources(@Nullable Path freqtradeConfig) {
        this.freqtradeConfig = freqtradeConfig;
    }

    /** The name of the folder or file, spelled as a bot's name. The file bot.py is named after its folder. */
    static String name(Path source) {
        final Path whole = source.toAbsolutePath().normalize();
        return String.valueOf((whole.endsWith(USUAL_ENTRY) ? whole.resolve("..").normalize() : whole).getFileName())
                .replaceFirst("\\.py$", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[_ .]", "-");
    }

    /**
     * @param entry null is the file itself, or bot.py in a folder
     * @param freqtradeConfig is packaged without its secrets
     */
    static BotPackage collect(
            Path source, @Nullable String entry, Map<String, String> params, @Nullable Path freqtradeConfig)
            throws IOException {
        final BotSources sources = new BotSources(freqtradeConfig);
        if (freqtradeConfig != null) {
            final String folder = entry == null ? "" : entry.substring(0, entry.lastIndexOf('/') + 1);
            sources.files.put(folder + FreqtradeConfig.PACKAGED_NAME, FreqtradeConfig.withoutSecrets(freqtradeConfig));
        }
        final String file = Files.isDirectory(source) ? USUAL_ENTRY : String.valueOf(source.getFileName());
        if (Files.isDirectory(source)) {
            if (entry == null && Files.notExists(source.resolve(USUAL_ENTRY))) {
                throw new IOException(source + " has no " + USUAL_ENTRY + ": name the bot's file with --entry");
            }
            sources.addFolder(source, "");
        } else if (Files.isRegularFile(source)) {
            sources.addFile(source, file);
            sources.addFreqtradeFiles(source, file);
        } else {
            throw new IOException(source + " does not exist: name a Python file or a folder");
        }
        return new BotPackage(
                new BotPackage.Manifest(entry == null ? file : entry, new TreeMap<>(params)), sources.files);
    }

    /** Adds the files that a Freqtrade strategy reads from its folder, and without which it would trade differently. */
    private void addFreqtradeFiles(Path source, String file) throws IOException {
        if (Files.readString(source, StandardCharsets.ISO_8859_1).contains("freqtrade")) {
            for (final String name : List.of(file.replaceFirst("\\.py$", ".json"), FreqtradeConfig.PACKAGED_NAME)) {
                if (Files.isRegularFile(source.resolveSibling(name))) {
                    addFile(source.resolveSibling(name), name);
                }
            }
        }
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
        if (files.containsKey(path) || (freqtradeConfig != null && Files.isSameFile(file, freqtradeConfig))) {
            return;
        }
        bytes += Files.size(file);
        if (bytes > BotPackage.MAX_UNPACKED_BYTES || files.size() == BotPackage.MAX_FILES) {
            throw BotPackage.tooLarge();
        }
        final byte[] content = Files.readAllBytes(file);
        final String text = new String(content, StandardCharsets.ISO_8859_1);
        if (EXCHANGE_SECTION.matcher(text).find() && EXCHANGE_KEY.matcher(text).find()) {
            throw new IOException(file + " contains an exchange key: move it out of the bot's folder, or name it with "
                    + FreqtradeConfig.OPTION + ", which removes its secrets");
        }
        if (SECRET.matcher(text).find()) {
            throw new IOException(
                    file + " contains a private key or a principal's secret: move it out of the bot's folder");
        }
        files.put(path, content);
    }
}
