package io.lockstep.chaostests.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Shipped code names an exchange only in that exchange's own packages, so that a new one needs no change elsewhere. A name counts
 * in identifiers and in string literals of one word, such as a setting or a URL. Comments and sentences may mention an exchange.
 */
final class VenueNamesTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", ".."));

    /** The files that a new exchange changes outside its own packages: two enums, the registry and the configuration. */
    private static final List<String> SHARED_FILES = List.of(
            "codecs/src/main/resources/types.xml",
            "io/lockstep/statemachine/engine/market/Venue.java",
            "io/lockstep/codecs/venue/VenueRegistry.java",
            "ops/config/gateway.conf");

    /** The paper venue's front end for the default exchange. */
    private static final String BUILT_IN_FRONT_END = "/io/lockstep/venue/server/";

    /** Recognises the file formats of data vendors, most of which are not exchanges that Lockstep trades at. */
    private static final String VENDOR_FILE_FORMATS = "/io/lockstep/marketfiles/text/";

    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile(
            "\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|/\\*.*?\\*/|//[^\\n]*",
            Pattern.DOTALL);

    @Test
    void shouldNameAnExchangeOnlyInItsOwnPackages() throws IOException {
        final SourceTree tree = new SourceTree(ROOT);
        final List<String> found = new ArrayList<>();
        for (final String path : tree.javaFiles()) {
            if (path.contains("/src/main/") && !path.startsWith("chaos-tests/")) {
                foreignNames(path, tree.text(path)).forEach(name -> found.add(path + " names " + name));
            }
        }

        assertThat(found)
                .as("use VenueRegistry or an adapter: ops/docs/development/add-a-venue.md")
                .isEmpty();
    }

    @Test
    void shouldListAtMostFourSharedFiles() throws IOException {
        final SourceTree tree = new SourceTree(ROOT);

        assertThat(SHARED_FILES).hasSizeLessThanOrEqualTo(4);
        for (final String shared : SHARED_FILES) {
            final List<String> paths = tree.files(path -> path.endsWith(shared));
            assertThat(paths).as(shared).hasSize(1);
            assertThat(tree.text(paths.getFirst()).toLowerCase(Locale.ROOT)).contains(VenueRegistry.names());
        }
    }

    @Test
    void shouldFindNamesInCodeButNotInProse() {
        final String path = "a/src/main/java/io/lockstep/a/A.java";

        assertThat(foreignNames(path, "return isOkx() ? a : Venue.BINANCE_SPOT;"))
                .containsExactly("binance", "okx");
        assertThat(foreignNames(path, "char c = '\"'; default -> \".okx\";")).containsExactly("okx");
        assertThat(foreignNames(path, "get(\"https://api.binance.com\");")).containsExactly("binance");
        assertThat(foreignNames(path, "/** At OKX. */ fail(\"as at Binance\"); // okx"))
                .isEmpty();
        assertThat(foreignNames("a/okx/A.java", "case OKX_SPOT, BINANCE_SPOT")).containsExactly("binance");
    }

    private static List<String> foreignNames(String path, String source) {
        if (path.contains(VENDOR_FILE_FORMATS) || SHARED_FILES.stream().anyMatch(path::endsWith)) {
            return List.of();
        }
        final String code = COMMENT_OR_LITERAL
                .matcher(source)
                .replaceAll(match -> match.group().matches("\"\\S*\"") ? "$0" : " ")
                .toLowerCase(Locale.ROOT);
        return VenueRegistry.names().stream()
                .filter(name -> code.contains(name) && !isOwnPackage(path, name))
                .toList();
    }

    private static boolean isOwnPackage(String path, String exchange) {
        return path.contains("/" + exchange + "/")
                || (path.contains(BUILT_IN_FRONT_END) && exchange.equals(VenueRegistry.DEFAULT.name()));
    }
}
