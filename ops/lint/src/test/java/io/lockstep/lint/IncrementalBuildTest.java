package io.lockstep.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A test in the module "user" inlines a constant of the module "engine", and calls one of its methods. */
final class IncrementalBuildTest {
    private static final String ENGINE = "engine/src/main/java/e/Engine.java";
    private static final String TEST_CLASS = "user/target/test-classes/u/UserTest.class";
    private static final FileTime EARLIER = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

    @TempDir
    private Path root;

    @BeforeEach
    void buildOnce() throws IOException {
        write("engine/pom.xml", "");
        write("engine/target/test-class-path.txt", "");
        write("user/target/test-class-path.txt", root.resolve("engine/target/engine.jar") + "");
        write("engine/src/main/java/e/Other.java", "package e; class Other {}");
        write("user/src/test/java/u/UserTest.java", """
            package u;
            public class UserTest {
                public static String run() { return e.Engine.LIMIT + " " + e.Engine.size(); }
            }""");
        engine("1", "public static int size() { return 2; }");
        build();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                final boolean isSource = file.toString().endsWith(".java");
                Files.setLastModifiedTime(file, isSource ? FileTime.fromMillis(1) : EARLIER);
            }
        }
    }

    @Test
    void shouldCompileOnlyTheFileWhoseImplementationChanged() throws Exception {
        engine("1", """
            private static final int[] SIZES = {3};
            public static int size() { return new Object() { int get() { return SIZES[0]; } }.get(); }""");
        build();
        assertThat(result()).isEqualTo("1 3");
        for (String file : List.of(TEST_CLASS, "engine/target/classes/e/Other.class")) {
            assertThat(Files.getLastModifiedTime(root.resolve(file))).isEqualTo(EARLIER);
        }
    }

    @Test
    void shouldRecompileUsersOfAChangedConstant() throws Exception {
        engine("7", "public static int size() { return 2; }");
        build();
        assertThat(result()).isEqualTo("7 2");
    }

    @Test
    void shouldRecompileUsersInALaterRun() throws Exception {
        engine("1", "public static long size() { return 4; }");
        new IncrementalBuild().updateTests(root.resolve("engine").toRealPath());
        build();
        assertThat(result()).isEqualTo("1 4");
    }

    @Test
    void shouldFailUntilARemovedMethodIsBack() throws Exception {
        engine("1", "");
        assertThatThrownBy(this::build).isInstanceOf(ClassFolder.CompilerError.class);
        assertThatThrownBy(this::build).isInstanceOf(ClassFolder.CompilerError.class);
        engine("1", "public static int size() { return 5; }");
        build();
        assertThat(result()).isEqualTo("1 5");
    }

    @Test
    void shouldRemoveTheClassOfADeletedSource() throws IOException {
        Files.delete(root.resolve("user/src/test/java/u/UserTest.java"));
        build();
        assertThat(root.resolve(TEST_CLASS)).doesNotExist();
    }

    private void engine(String limit, String members) throws IOException {
        write(
                ENGINE,
                "package e; public class Engine { public static final int LIMIT = " + limit + ";" + members + "}");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private void build() throws IOException {
        new IncrementalBuild().updateTests(root.resolve("user").toRealPath());
    }

    private Object result() throws IOException, ReflectiveOperationException {
        final URL[] classPath = {
            root.resolve("user/target/test-classes").toUri().toURL(),
            root.resolve("engine/target/classes").toUri().toURL()
        };
        try (URLClassLoader loader = new URLClassLoader(classPath)) {
            return loader.loadClass("u.UserTest").getMethod("run").invoke(null);
        }
    }
}
