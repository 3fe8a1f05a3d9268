package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the releases offer, an item a line, {@code released/commands.txt} say. An item stays as it is. New ones may come, and
 * enter the list at a release, with {@code -Drewrite=true}, which never takes one away.
 *
 * <p>A line like {@code archive log needs --data-dir} is a demand and not an offer: it may go, and what is released gets no
 * new one.
 *
 * <p>The line {@code # Releases:} names the versions whose items the list contains.
 */
final class ReleasedList {
    private static final Path FOLDER = Path.of("src/test/resources/released");
    private static final String NEEDS = " needs ";
    private static final String RELEASES = "# Releases: ";

    private final Path file;
    private final List<String> heading = new ArrayList<>();
    private final Set<String> versions = new LinkedHashSet<>();
    private final Set<String> released = new TreeSet<>();

    /** @param name of the file, without its ending */
    ReleasedList(String name) throws IOException {
        file = FOLDER.resolve(name + ".txt");
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(RELEASES)) {
                versions.addAll(List.of(line.substring(RELEASES.length()).split(" ")));
            } else if (line.startsWith("#")) {
                heading.add(line);
            } else {
                released.add(line);
            }
        }
    }

    Set<String> versions() {
        return versions;
    }

    /** The items, in their order. */
    Set<String> items() {
        return released;
    }

    /** @param today all that the product offers and demands now */
    void check(Collection<String> today) throws IOException {
        final List<String> broken = new ArrayList<>();
        for (String item : released) {
            if (!item.contains(NEEDS) && !today.contains(item)) {
                broken.add("gone or changed: " + item);
            }
        }
        for (String item : today) {
            final int needs = item.indexOf(NEEDS);
            if (needs > 0 && released.contains(item.substring(0, needs)) && !released.contains(item)) {
                broken.add("a new demand: " + item);
            }
        }
        assertThat(broken)
                .as(
                        "%s: what was released goes on working, under its old name too (ops/docs/reference/compatibility.md)",
                        file)
                .isEmpty();
        if (Boolean.getBoolean("rewrite")) {
            add(today);
        }
    }

    /** Writes the list with these items as well. */
    void add(Collection<String> items) throws IOException {
        released.addAll(items);
        versions.add(Release.VERSION);
        final List<String> lines = new ArrayList<>(heading);
        lines.add(RELEASES + String.join(" ", versions));
        lines.addAll(released);
        Files.write(file, lines);
    }
}
