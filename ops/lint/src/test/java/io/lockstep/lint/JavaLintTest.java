package io.lockstep.lint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class JavaLintTest {
    private final ByteArrayOutputStream findings = new ByteArrayOutputStream();

    @TempDir
    private Path module;

    private String write(String root, String name, String body) throws IOException {
        Files.writeString(
                Files.createDirectories(module.resolve("target")).resolve("test-class-path.txt"),
                System.getProperty("java.class.path"));
        final Path directory = Files.createDirectories(module.resolve("src/" + root + "/java/sample"));
        final String source = "package sample; @org.jspecify.annotations.NullMarked class " + name + " {" + body + "}";
        return Files.writeString(directory.resolve(name + ".java"), source).toString();
    }

    @Test
    void shouldAcceptCleanCodeAndWriteNothing() throws IOException {
        assertThat(JavaLint.check(List.of(write("main", "Clean", "")), JavaLint.Checks.ALL, findings))
                .isTrue();
        assertThat(module.resolve("src/main/java/sample/Clean.class")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"main, String name() { return null; }, [NullAway]", "test, private int count;, [UnusedVariable]"})
    void shouldFailOnAnErrorOrAWarning(String root, String body, String check) throws IOException {
        final List<String> files =
                List.of(write("main", "Clean", ""), write(root, "Faulty", body), write("test", "Other", ""));

        assertThat(JavaLint.check(files, JavaLint.Checks.ALL, findings)).isFalse();
        assertThat(findings.toString(UTF_8)).contains("Faulty.java", check);
    }

    @Test
    void shouldCheckOnlyTheNullnessOfReleasedSource() throws IOException {
        final List<String> files =
                List.of(write("main", "Released", "private int count; String name() { return null; }"), "");

        assertThat(JavaLint.check(files, JavaLint.Checks.NULLNESS, findings)).isFalse();
        assertThat(findings.toString(UTF_8)).contains("[NullAway]").doesNotContain("[UnusedVariable]");
    }
}
