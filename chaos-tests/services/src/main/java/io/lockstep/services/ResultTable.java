package io.lockstep.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A table in a Markdown file, in which a long-running command has one row. The row is rewritten while the command runs, so that
 * an interrupted command leaves what it had measured.
 */
public final class ResultTable {
    private final Path file;
    private final String head;
    private String row = "";

    /**
     * Finds the table; where there is none it begins one, in a new file or at the end of the file.
     *
     * @param head the table's first line, which names the columns
     * @throws IOException where the file cannot be written: better known before a long run than after it
     */
    public ResultTable(Path file, String head) throws IOException {
        this.file = file;
        this.head = head;
        final List<String> lines = Files.exists(file) ? lines() : new ArrayList<>();
        if (!lines.contains(head)) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.add(head);
            lines.add("|"
                    + "---|".repeat((int) head.chars().filter(c -> c == '|').count() - 1));
        }
        Files.write(file, lines);
    }

    /**
     * Writes the command's row, in the place of what it wrote before, or below all others.
     *
     * @throws UncheckedIOException where the file cannot be written, or the table is gone
     */
    public void put(String newRow) {
        try {
            final List<String> lines = lines();
            final int before = row.isEmpty() ? -1 : lines.lastIndexOf(row);
            if (before < 0) {
                lines.add(end(lines), newRow);
            } else {
                lines.set(before, newRow);
            }
            Files.write(file, lines);
            row = newRow;
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": " + e.getMessage(), e);
        }
    }

    private List<String> lines() throws IOException {
        try {
            return new ArrayList<>(Files.readAllLines(file));
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not a text file", e);
        }
    }

    private int end(List<String> lines) throws IOException {
        int at = lines.indexOf(head);
        if (at < 0) {
            throw new IOException("the result table is no longer available");
        }
        while (at < lines.size() && lines.get(at).startsWith("|")) {
            at++;
        }
        return at;
    }
}
