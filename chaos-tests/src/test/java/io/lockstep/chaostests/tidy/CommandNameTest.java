package io.lockstep.chaostests.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An installation has no {@code ./lockstep}, so its messages and its manual call the command {@code lockstep}. */
final class CommandNameTest {
    private static final Pattern SHIPPED = Pattern.compile("README\\.md|gateway-ingress/python/lockstep/.*"
            + "|ops/(config|examples|runbooks|docs(?!/development))/.*"
            + "|(?!chaos-tests/(?!benchmarks/)).*/src/main/.*");

    /** The development commands exist only in a clone, where the README also starts its first demo. */
    private static final Pattern RELATIVE_COMMAND = Pattern.compile(
            "(?<!\\.)\\./lockstep(\"| (?!(demo +#|build|test|package|fuzz|simulate|chaos|check-\\w+)(?!\\w)))");

    private static final Pattern JAVA_COMMENT = Pattern.compile("\\s*(/\\*|\\*|//).*");

    @Test
    void shouldNameTheInstalledCommand() throws IOException {
        final SourceTree tree = new SourceTree(Path.of(System.getProperty("lockstep.root", "..")));
        final List<String> shipped = tree.files(SHIPPED.asMatchPredicate());

        assertThat(shipped).hasSizeGreaterThan(1_000);
        assertThat(shipped.stream()
                        .flatMap(path -> tree.lines(path).stream()
                                .filter(RELATIVE_COMMAND.asPredicate())
                                .filter(line -> !path.endsWith(".java")
                                        || !JAVA_COMMENT.matcher(line).matches())
                                .map(line -> path + ": " + line.strip())))
                .as("write lockstep, without ./")
                .isEmpty();
    }
}
