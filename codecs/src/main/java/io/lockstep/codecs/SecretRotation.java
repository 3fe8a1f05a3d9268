package io.lockstep.codecs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** Edits a principals file in two steps, so that a secret can be replaced while the cell trades. Comments are kept. */
public final class SecretRotation {
    private SecretRotation() {}

    /** Appends a new secret for a name. Members accept both; clients use the new one. */
    public static void addSecret(Path file, String name) throws IOException {
        final Principals.Principal current = Principals.read(file).require(name);
        final List<String> lines = new ArrayList<>(Files.readAllLines(file));
        lines.add(Principals.lineWithNewSecret(name, current.role()));
        replace(file, lines);
    }

    /** Removes all but the newest secret of a name, and returns how many it removed. */
    public static int revokeOldSecrets(Path file, String name) throws IOException {
        Principals.read(file).require(name);
        final List<String> lines = new ArrayList<>(Files.readAllLines(file));
        final List<String> ofName = linesOf(name, lines);
        final List<String> old = ofName.subList(0, ofName.size() - 1);
        old.forEach(lines::remove);
        replace(file, lines);
        return old.size();
    }

    /** Replaces a file by a directory with one file for each name. Its path, owner and secrets stay, so no setting changes. */
    public static void split(Path file) throws IOException {
        final List<String> names = Principals.read(file).names();
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is already a directory");
        }
        final Path target = file.toRealPath();
        final List<String> lines = Files.readAllLines(target);
        final Path next = Files.createDirectory(target.resolveSibling(target.getFileName() + ".split"));
        for (final String name : names) {
            final Path own = next.resolve(name.replaceAll("[^\\w-]", "_"));
            Files.copy(target, own, StandardCopyOption.COPY_ATTRIBUTES);
            DurableFiles.forceCreated(Files.write(own, linesOf(name, lines)));
        }
        Files.setOwner(next, Files.getOwner(target));
        DurableFiles.forceCreated(next);
        Files.delete(target);
        DurableFiles.move(next, target);
    }

    private static List<String> linesOf(String name, List<String> lines) {
        return lines.stream()
                .filter(line -> line.strip().split("\\s+")[0].equals(name))
                .toList();
    }

    /** Atomically, because running members reload the file. The copy keeps its owner and mode. */
    private static void replace(Path file, List<String> lines) throws IOException {
        final Path target = file.toRealPath();
        final Path next = target.resolveSibling(target.getFileName() + ".new");
        Files.copy(target, next, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
        Files.write(next, lines);
        DurableFiles.move(next, target);
    }
}
