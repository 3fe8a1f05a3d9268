package io.lockstep.offsite;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** Writes a manifest's files into a directory. Every chunk is checked against its SHA-256. */
record Downloader(Chunks chunks) {
    void download(Map<String, Manifest.Entry> files, Path directory) throws IOException {
        for (final Map.Entry<String, Manifest.Entry> file : files.entrySet()) {
            download(file.getValue(), resolve(directory, file.getKey()));
        }
    }

    static Path resolve(Path directory, String name) throws IOException {
        final Path root = directory.toAbsolutePath().normalize();
        final Path target = root.resolve(name).normalize();
        if (!target.startsWith(root) || target.equals(root)) {
            throw new IOException(
                    "the manifest is damaged: it names the file " + name + ", which is outside the backup");
        }
        return target;
    }

    private void download(Manifest.Entry entry, Path target) throws IOException {
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.deleteIfExists(target); // a reader that has it open keeps the previous content
        try (RandomAccessFile file = new RandomAccessFile(target.toFile(), "rw")) {
            file.setLength(entry.length());
            for (final Map.Entry<Long, String> chunk : entry.chunks().entrySet()) {
                file.seek(chunk.getKey());
                file.write(chunks.get(chunk.getValue()));
            }
            file.getChannel().force(true);
        }
    }
}
