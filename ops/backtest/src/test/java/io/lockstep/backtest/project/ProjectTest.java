package io.lockstep.backtest.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.Release;
import io.lockstep.services.JarBuilder;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Document;

final class ProjectTest {
    @TempDir
    private Path folder;

    /** A new project must work unchanged. */
    @ParameterizedTest
    @EnumSource
    void shouldCreateAValidStrategyThatPassesItsTests(Template template)
            throws IOException, ReflectiveOperationException {
        final Project project = Project.named("night-owl", template);
        project.write(folder);
        assertThat(Files.readAllLines(project.source(folder))).hasSizeLessThan(60);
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
                .doesNotContain("KIND_NAME", "CLASS_NAME", "API_ARTIFACT", "NEXT_STEPS", "LOCKSTEP_VERSION");
    }

    @ParameterizedTest
    @EnumSource
    void shouldAcceptTheNameOfTheTemplate(Template template) throws IOException {
        assertThat(Project.named(template.toString(), template).kind()).isEqualTo(template.toString());
    }

    @Test
    void shouldInstallThePackageIntoTheConfiguredRepository() throws IOException {
        Files.createDirectories(folder.resolve(".m2"));
        Files.writeString(
                folder.resolve(".m2/settings.xml"),
                "<settings><!-- <localRepository>no</localRepository> --><localRepository>${user.home}/repo</localRepository></settings>");
        final List<Path> jars =
                new ArrayList<>(List.of(Files.writeString(folder.resolve("agrona-2.4.1.jar"), "agrona")));
        for (final String name : List.of("strategy-api", "state-machine", "backtest", "codecs")) {
            jars.add(Files.writeString(folder.resolve(name + "-" + Release.VERSION + ".jar"), name));
        }
        LocalRepository.ofUser(folder, "-Xmx1g").install(jars);
        final String sources = "backtest-" + Release.VERSION + "-sources.jar";
        Files.writeString(folder.resolve(sources), "sources");
        LocalRepository.ofUser(folder, "").installDocumentation(folder);
        assertThat(folder.resolve("repo/io/lockstep/backtest/" + Release.VERSION + "/" + sources))
                .hasContent("sources");
        assertThat(resolve("io.lockstep", "strategy-api")).containsExactly("strategy-api");
        assertThat(resolve("io.lockstep", "backtest"))
                .containsExactlyInAnyOrder("backtest", "state-machine", "strategy-api", "codecs", "agrona");
        assertThat(LocalRepository.ofUser(folder, "-Dmaven.repo.local=other").root())
                .isEqualTo(Path.of("other"));
    }

    /** The contents of an artifact's jar and of those that it depends on, found by Maven's layout. */
    private List<String> resolve(String group, String artifact) throws IOException {
        final String base = String.join(
                "/", "repo", group.replace('.', '/'), artifact, Release.VERSION, artifact + "-" + Release.VERSION);
        final List<String> jars = new ArrayList<>(List.of(Files.readString(folder.resolve(base + ".jar"))));
        final Matcher dependency = Pattern.compile("<dependency><groupId>(.+?)</groupId><artifactId>(.+?)<")
                .matcher(Files.readString(folder.resolve(base + ".pom")));
        while (dependency.find()) {
            jars.addAll(resolve(dependency.group(1), dependency.group(2)));
        }
        return jars;
    }

    @Test
    void shouldWriteAPomThatCanBeRead() throws Exception {
        Project.named("dip", Template.DIP_BUYER).write(folder);
        final Document pom = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("pom.xml").toFile());
        assertThat(pom.getElementsByTagName("artifactId").item(0).getTextContent())
                .isEqualTo("dip");
    }

    @Test
    void shouldTakeNamesAsPeopleWriteThem() throws IOException {
        assertThat(Project.named("dip-buyer", Template.DIP_BUYER))
                .isEqualTo(new Project("DipBuyer", "dip-buyer", Template.DIP_BUYER));
        assertThat(Project.named("DipBuyer", Template.DIP_BUYER))
                .isEqualTo(new Project("DipBuyer", "dip-buyer", Template.DIP_BUYER));
        assertThat(Project.named("dip", Template.DIP_BUYER)).isEqualTo(new Project("Dip", "dip", Template.DIP_BUYER));
        assertThat(Project.named("rsi2", Template.DIP_BUYER))
                .isEqualTo(new Project("Rsi2", "rsi2", Template.DIP_BUYER));
    }

    @Test
    void shouldSayWhatIsWrongWithAName() {
        assertThatThrownBy(() -> Project.named("../x", Template.DIP_BUYER))
                .hasMessageContaining("letters from A to Z, digits and dashes");
        assertThatThrownBy(() -> Project.named("momentum", Template.DIP_BUYER))
                .hasMessageContaining("name of an included strategy");
        assertThatThrownBy(() -> Project.named("window", Template.DIP_BUYER))
                .hasMessageContaining("choose another name");
        assertThatThrownBy(() -> Project.named("a-name-that-is-longer-than-the-log-has-room-for", Template.DIP_BUYER))
                .hasMessageContaining("too long a name");
    }

    @Test
    void shouldLeaveFilesAloneThatAreThere() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "mine");

        assertThatThrownBy(() -> Project.named("dip", Template.DIP_BUYER).write(folder))
                .hasMessageContaining("is not empty");
        assertThat(folder.resolve("pom.xml")).hasContent("mine");
    }
}
