package io.lockstep.chaostests.connect;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.cell.Cell;
import io.lockstep.chaostests.chaos.SecretSearch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Searches logs, journals, archives, status pages, metrics and a capsule for the secrets of the cell and its connectors. */
final class SecretAudit {
    private SecretAudit() {}

    /** Saves the pages of the running processes, for the later search. */
    static void saveStatusPages(Cell cell, List<ConnectInstance> instances) throws IOException {
        final Map<String, URI> processes = new HashMap<>(cell.statusPages());
        instances.forEach(instance -> processes.put(instance.process().name(), instance.address()));
        for (final Map.Entry<String, URI> process : processes.entrySet()) {
            for (final String page : List.of("status", "metrics")) {
                Files.writeString(
                        cell.logs().resolve(process.getKey() + "." + page),
                        instances.getFirst().get(process.getValue().resolve("/" + page)));
            }
        }
    }

    /** The cell must have stopped. A capsule is compressed, so it is unpacked for the search. */
    static SecretSearch search(Cell cell) throws IOException {
        final String capsule = cell.directory().resolve("capsule.zip").toString();
        archive("capsule", "save", capsule, "--data-dir", cell.directory().toString());
        archive("capsule", "open", capsule, cell.directory().resolve("capsule").toString());
        return SecretSearch.ofCell(cell.directory(), ConnectServers.PASSWORDS);
    }

    private static void archive(String... arguments) throws IOException {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output);
        if (ArchiveMain.commandLine().setOut(writer).setErr(writer).execute(arguments) != 0) {
            throw new IOException("archive " + String.join(" ", arguments) + " failed: " + output);
        }
    }
}
