package io.lockstep.chaostests.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class PackageCyclesTest {
    private static final String SOURCES = "/src/main/java/io/lockstep/";
    private static final Pattern IMPORT = Pattern.compile("import (?:static )?io\\.lockstep\\.([a-z0-9.]+)\\.[A-Z]");

    /** Packages whose sub-packages still import each other, and count as one. Do not add to them. */
    private static final Pattern UNLAYERED =
            Pattern.compile("^(archivetools|cell|chaostests|clusternode|commands|history"
                    + "|gatewayegress\\.venue|gatewayingress|statemachine\\.engine)\\..*");

    @Test
    void shouldHaveNoImportCycle() throws IOException {
        final SourceTree tree = new SourceTree(Path.of(System.getProperty("lockstep.root", "..")));
        final Map<String, Set<String>> imports = new TreeMap<>();
        for (final String file : tree.files(path -> path.contains(SOURCES))) {
            final String name = file.substring(file.indexOf(SOURCES) + SOURCES.length(), file.lastIndexOf('/'))
                    .replace('/', '.');
            IMPORT.matcher(tree.text(file))
                    .results()
                    .map(match -> match.group(1))
                    .filter(imported -> !unit(imported).equals(unit(name)))
                    .forEach(imports.computeIfAbsent(name, _ -> new TreeSet<>())::add);
        }
        assertThat(imports).containsKey("process.deployment");
        assertThat(cycles(imports)).isEmpty();
    }

    @Test
    void shouldReportOnlyTheCycle() {
        assertThat(cycles(Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("b", "d"), "d", Set.of())))
                .containsOnlyKeys("b", "c");
    }

    private static String unit(String name) {
        return UNLAYERED.matcher(name).replaceFirst("$1");
    }

    /** The subgraph that remains when nodes without incoming or outgoing edges are removed repeatedly. */
    static Map<String, Set<String>> cycles(Map<String, Set<String>> graph) {
        final Map<String, Set<String>> remaining = new TreeMap<>();
        graph.forEach((node, used) -> remaining.put(node, new TreeSet<>(used)));
        final Set<String> targets = new TreeSet<>();
        do {
            targets.clear();
            remaining.values().forEach(used -> used.retainAll(remaining.keySet()));
            remaining.values().forEach(targets::addAll);
        } while (remaining.entrySet().removeIf(node -> node.getValue().isEmpty() || !targets.contains(node.getKey())));
        return remaining;
    }
}
