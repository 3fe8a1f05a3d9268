package io.lockstep.backtest.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.strategies.JarBuilder;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

final class ProjectTest {
    @TempDir
    private Path folder;

    /** What a new user sees first: everything in it works as it is. */
    @Test
    void shouldMakeAStrategyThatMayTradeAndPassesItsTest() throws IOException, ReflectiveOperationException {
        Project.named("night-owl").write(folder);
        final Path classes = folder.resolve("target/classes");
        JarBuilder.compile(folder.resolve("src/main/java"), classes, List.of());
        JarBuilder.pack(classes, folder.resolve("night-owl.jar"));
        assertThat(StrategyJar.read(folder.resolve("night-owl.jar")).kinds())
                .extracting(StrategyKind::name)
                .containsExactly("night-owl");

        final Path tests = folder.resolve("target/test-classes");
        JarBuilder.compile(folder.resolve("src/test/java"), tests, List.of(classes));
        final URL[] urls = {classes.toUri().toURL(), tests.toUri().toURL()};
        int passed = 0;
        try (URLClassLoader loader = new URLClassLoader(urls, getClass().getClassLoader())) {
            final Class<?> test = loader.loadClass("strategies.NightOwlTest");
            final Constructor<?> constructor = test.getDeclaredConstructor();
            constructor.setAccessible(true);
            for (final Method method : test.getDeclaredMethods()) {
                if (method.isAnnotationPresent(Test.class)) {
                    method.setAccessible(true);
                    method.invoke(constructor.newInstance());
                    passed++;
                }
            }
        }
        assertThat(passed).isEqualTo(2);
        assertThat(Files.readString(folder.resolve("pom.xml")) + Files.readString(folder.resolve("README.md")))
                .contains("night-owl")
                .doesNotContain("dip-buyer", "DipBuyer", "LOCKSTEP_VERSION");
    }

    @Test
    void shouldWriteAPomThatCanBeRead() throws Exception {
        Project.named("dip").write(folder);
        final Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("pom.xml").toFile());
        assertThat(pom.getElementsByTagName("artifactId").item(0).getTextContent())
                .isEqualTo("dip");
    }

    @Test
    void shouldTakeNamesAsPeopleWriteThem() throws IOException {
        assertThat(Project.named("dip-buyer")).isEqualTo(new Project("DipBuyer", "dip-buyer"));
        assertThat(Project.named("DipBuyer")).isEqualTo(new Project("DipBuyer", "dip-buyer"));
        assertThat(Project.named("dip")).isEqualTo(new Project("Dip", "dip"));
        assertThat(Project.named("rsi2")).isEqualTo(new Project("Rsi2", "rsi2"));
    }

    @Test
    void shouldSayWhatIsWrongWithAName() {
        assertThatThrownBy(() -> Project.named("../x")).hasMessageContaining("letters from A to Z, digits and dashes");
        assertThatThrownBy(() -> Project.named("momentum")).hasMessageContaining("name of an included strategy");
        assertThatThrownBy(() -> Project.named("window")).hasMessageContaining("take another name");
        assertThatThrownBy(() -> Project.named("a-name-that-is-longer-than-the-log-has-room-for"))
                .hasMessageContaining("too long a name");
    }

    @Test
    void shouldLeaveFilesAloneThatAreThere() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "mine");

        assertThatThrownBy(() -> Project.named("dip").write(folder)).hasMessageContaining("is not empty");
        assertThat(folder.resolve("pom.xml")).hasContent("mine");
    }
}
