package io.lockstep.chaostests.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Every link in the manual, and every page that a message cites, leads to a file and to a heading in it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LinksTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", ".."));
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern CITED_PAGE = Pattern.compile("(ops/(?:docs|runbooks)/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final String MANUAL = "ops/docs/";

    private final SourceTree tree;

    LinksTest() throws IOException {
        tree = new SourceTree(ROOT);
    }

    @Test
    void shouldResolveEveryLink() throws IOException {
        final List<String> broken = new ArrayList<>();
        for (String page : tree.files(path -> path.endsWith(".md"))) {
            for (MatchResult link : LINK.matcher(tree.text(page)).results().toList()) {
                final Path target = link.group(1).isEmpty()
                        ? tree.path(page)
                        : tree.path(page).resolveSibling(link.group(1));
                if (!exists(target, link.group(2))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void shouldCiteOnlyPagesThatExist() throws IOException {
        final List<String> broken = new ArrayList<>();
        // Files that earlier releases wrote cite their own manual.
        for (String file : tree.files(path -> !path.startsWith("ops/compatibility/src/test/stored/"))) {
            for (MatchResult page :
                    CITED_PAGE.matcher(tree.text(file)).results().toList()) {
                if (!exists(tree.path(page.group(1)), page.group(2))) {
                    broken.add(file + ": " + page.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void shouldListEveryPageInTheIndex() {
        assertThat(tree.files(path -> path.matches(MANUAL + ".+/.+\\.md")))
                .isNotEmpty()
                .allMatch(
                        page -> tree.text(MANUAL + "README.md").contains("(" + page.substring(MANUAL.length()) + ")"));
    }

    private static boolean exists(Path page, @Nullable String anchor) throws IOException {
        return Files.exists(page) && (anchor == null || anchors(page).contains(anchor));
    }

    /** As GitHub derives them from headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
