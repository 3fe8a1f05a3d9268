package io.lockstep.strategies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that are found before a jar's definition commits. */
final class AdmissionTest {
    @TempDir
    private Path folder;

    private Path withLibrary(String members) throws IOException {
        return TestJars.jar(
                folder, "a.jar", TestJars.strategy("Dip", ""), "package demo; class Lib { " + members + " }");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Lib.f();              | static int f() { return 1; } | static long f() { return 1; }
            Runnable r = Lib::f;  | static void f() {}           | void f() {}
            count.set(Lib.n);     | static int n;                | static long n;
            new Lib();            | Lib() {}                     | private Lib() {}
            """)
    void shouldWarnOfAnotherVersionOfALibrary(String use, String compiled, String bundled) throws IOException {
        final Path source = Files.createDirectory(folder.resolve("source"));
        final Path classes = folder.resolve("classes");
        Files.writeString(source.resolve("Dip.java"), TestJars.strategy("Dip", use));
        for (final String members : List.of(compiled, bundled)) {
            Files.writeString(source.resolve("Lib.java"), "package demo; class Lib { " + members + " }");
            JarBuilder.compile(source, classes, List.of());
            Files.deleteIfExists(source.resolve("Dip.java"));
        }
        final Path jar = folder.resolve("a.jar");
        JarBuilder.pack(classes, jar);

        final List<String> warnings = new ArrayList<>();
        assertThat(StrategyJar.admit(jar, warnings::add).kinds()).hasSize(1);
        assertThat(warnings).singleElement().asString().contains("demo.Dip.onQuote, line 15: unresolved reference");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            static final StringBuilder B = new StringBuilder(); void f() { B.append(1); }         | StringBuilder B
            StringBuilder b; void f() { if (b.append(1).length() > 9) b.setLength(0); }           | StringBuilder b
            final java.util.Iterator<?> i = java.util.List.of().iterator(); void f() { i.next(); } | Iterator i
            int n; Lib(Lib other) { other.n++; }                                                  | n of another object
            static final int[] N = {0}; Lib() { N[0]++; }                                         | changes an array
            void f(long[] kept) { long[] own = new long[1]; long[] same = kept; same[0] = 1; }    | changes an array
            """)
    void shouldRejectHiddenStateInAReviewButStillDeployIt(String members, String finding) throws IOException {
        final Path jar = withLibrary(members);

        assertThatThrownBy(() -> StrategyJar.review(jar, _ -> {})).hasMessageContaining(finding);
        final List<String> warnings = new ArrayList<>();
        assertThat(StrategyJar.admit(jar, warnings::add).kinds()).hasSize(1);
        assertThat(warnings).anyMatch(each -> each.contains(finding));
    }

    @Test
    void shouldAdmitChangesToOwnObjects() throws IOException {
        assertThat(StrategyJar.review(withLibrary("""
                enum Mode { ON { int f() { return 1; } }; abstract int f(); }
                final StringBuilder a = new StringBuilder(), b = new StringBuilder();
                String before(int n) { a.setLength(0); return a.append(n).toString(); }
                String after(int n) { String text = b.append(n).toString(); b.delete(0, b.length()); return text; }
                final long[] own; final boolean same;
                Lib(long[] in) { own = in.length > 0 ? in.clone() : in; same = new Object().equals(in); }
                static long[] f(long[] in) {
                    long[] out = new long[in.length];
                    for (int i = 0; i < in.length; i++) { out[i] = in[i] < 0 ? 0 : in[i]; }
                    return out;
                }
                """), _ -> {}).kinds()).hasSize(1);
    }

    @Test
    void shouldRejectAnEndlessInitializer() throws IOException {
        final Path jar = withLibrary("static { for (long i = 0; i < 10; i--) {} }");

        assertThatThrownBy(() -> StrategyJar.read(jar))
                .hasMessageContaining("demo.Lib")
                .hasMessageContaining("endless loop");
    }
}
