package io.lockstep.edge.bots;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.lockstep.edge.model.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** One version of a bot: a zip of its files and a manifest. Equal content gives equal bytes, and so the same digest. */
public final class BotPackage {
    public static final int MAX_BYTES = 8 << 20;
    public static final int MAX_UNPACKED_BYTES = 32 << 20;
    public static final int MAX_FILES = 1_000;
    public static final String MANIFEST = "lockstep-bot.json";

    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(2020, 1, 1, 0, 0);

    /**
     * How to run the bot.
     *
     * @param entry FILE.py or FILE.py:Class, relative to the package
     */
    public record Manifest(String entry, SortedMap<String, String> params) {}

    private final Manifest manifest;
    private final SortedMap<String, byte[]> files;

    /**
     * @param files by relative path, with slashes
     * @throws IOException if a path or the manifest is invalid
     */
    public BotPackage(Manifest manifest, Map<String, byte[]> files) throws IOException {
        this.manifest = manifest;
        this.files = new TreeMap<>(files);
        for (final String path : files.keySet()) {
            if (path.chars().anyMatch(c -> c < ' ' || c == '\\')
                    || Stream.of(path.split("/", -1)).anyMatch(part -> part.matches("\\.{0,2}"))) {
                throw new IOException("the path \"" + path + "\" must be relative, without .. and backslashes");
            }
        }
        final String entryFile = manifest.entry().replaceFirst(":\\w+$", "");
        if (!entryFile.endsWith(".py") || !files.containsKey(entryFile)) {
            throw new IOException("the entry \"" + entryFile + "\" must be a Python file of the package");
        }
        for (final Map.Entry<String, String> param : manifest.params().entrySet()) {
            if (!param.getKey().matches("[\\p{L}_][\\p{L}\\p{N}_]*") || param.getValue() == null) {
                throw new IOException("the parameter \"" + param.getKey() + "\" must be a Python name with a value");
            }
        }
    }

    /** @throws IOException that names what is wrong with the zip */
    public static BotPackage read(byte[] zip) throws IOException {
        final Map<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            int bytesLeft = MAX_UNPACKED_BYTES;
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                final byte[] content = in.readNBytes(bytesLeft + 1);
                bytesLeft -= content.length;
                if (bytesLeft < 0 || files.size() > MAX_FILES) {
                    throw tooLarge();
                } else if (!entry.isDirectory()) {
                    files.put(entry.getName(), content);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("a file name in the zip is not UTF-8", e);
        }
        final byte[] manifest = files.remove(MANIFEST);
        if (manifest == null) {
            throw new IOException("it is not a zip file with " + MANIFEST + " at its root");
        }
        return new BotPackage(manifest(manifest), files);
    }

    private static Manifest manifest(byte[] json) throws IOException {
        final String rule = MANIFEST + " must have the form {\"entry\": \"bot.py\", \"params\": {\"fast\": \"20\"}}";
        try {
            final Manifest manifest = Json.MAPPER.readValue(json, Manifest.class);
            if (manifest == null || manifest.entry() == null) {
                throw new IOException(rule);
            }
            return manifest.params() == null ? new Manifest(manifest.entry(), new TreeMap<>()) : manifest;
        } catch (JsonProcessingException e) {
            throw new IOException(rule, e);
        }
    }

    public static IOException tooLarge() {
        return new IOException("a package may have " + MAX_FILES + " files and " + (MAX_UNPACKED_BYTES >> 20)
                + " MiB, or " + (MAX_BYTES >> 20) + " MiB compressed: leave data and libraries out of it");
    }

    /** Empty if there is no such file. */
    public byte[] file(String path) {
        return files.getOrDefault(path, new byte[0]).clone();
    }

    /** Whether one of its Python files defines a function of this name. */
    public boolean defines(String function) {
        return files.entrySet().stream()
                .anyMatch(file -> file.getKey().endsWith(".py")
                        && new String(file.getValue(), StandardCharsets.UTF_8).contains("def " + function + "("));
    }

    public Manifest manifest() {
        return manifest;
    }

    /** @throws IOException if it is too large */
    public byte[] zip() throws IOException {
        final SortedMap<String, byte[]> all = new TreeMap<>(files);
        all.put(MANIFEST, Json.bytes(manifest));
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (final Map.Entry<String, byte[]> file : all.entrySet()) {
                final ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(FIXED_TIME);
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
        if (bytes.size() > MAX_BYTES) {
            throw tooLarge();
        }
        return bytes.toByteArray();
    }

    public void unpack(Path directory) throws IOException {
        for (final Map.Entry<String, byte[]> file : files.entrySet()) {
            final Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }
}
