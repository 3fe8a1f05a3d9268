package io.lockstep.chaostests.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./lockstep test} asks of Maven and Java, which are stubs. The module ops/user depends on the module engine. */
final class TestCommandTest {
    private StubRepository repository;

    @BeforeEach
    void install(@TempDir Path directory) throws Exception {
        repository = new StubRepository(directory.toRealPath());
        repository.copy("lockstep", "ops/cli/src/main/resources/io/lockstep/cli/commands.txt");
        for (String script : List.of("jvm", "build", "lint", "mutation", "test", "test-selected")) {
            repository.copy("ops/launcher/" + script + ".sh");
        }
        repository.write("release", "JAVA_VERSION=\"25\"\n");
        repository.stub("bin/javac", "");
        repository.stub("bin/java", "echo java $*");
        repository.stub("bin/mvn", """
            echo mvn "$@"
            mkdir -p engine/target/surefire-reports
            for class in $(grep -oE '[A-Za-z]+Test' <<<"$*"); do
                [[ $* = *missing* ]] || echo '<testcase />' >engine/target/surefire-reports/TEST-io.$class.xml
            done
            [[ $* != *failing* ]]""");
        repository.stub("gateway-ingress/python/check", "echo python $*");
        repository.write("pom.xml", "  <version>1.0.0</version>\n<module>engine</module>\n<module>ops/user</module>\n");
        module("engine", "EngineTest");
        module("ops/user", "UserTest");
        // After all poms, because a newer pom causes a build.
        repository.write("engine/target/test-class-path.txt", "");
        repository.write("ops/user/target/test-class-path.txt", repository.home() + "/engine/target/engine-1.0.0.jar");
        repository.write("ops/lint/target/test-class-path.txt", "");
        repository.commit();
    }

    private void module(String name, String test) throws IOException {
        repository.write(name + "/pom.xml", "");
        repository.write(name + "/src/main/java/Main.java", "");
        repository.write(name + "/src/test/java/io/lockstep/" + Path.of(name).getFileName() + "/" + test + ".java", "");
    }

    @Test
    void shouldRunOneClassWithoutAMavenBuild() throws Exception {
        for (String name : List.of(
                "UserTest", "io.lockstep.user.UserTest", "ops/user/src/test/java/io/lockstep/user/UserTest.java")) {
            assertThat(repository.run(0, "./lockstep test " + name + "#should -Drewrite=true"))
                    .contains("IncrementalBuild.java ops/user\n", "-Dtest=io/lockstep/user/UserTest.java#should,")
                    .contains("-pl ops/user -Drewrite=true")
                    .doesNotContain("package");
        }
    }

    @Test
    void shouldBuildWithMavenAfterItsInputsHaveChanged() throws Exception {
        assertThat(repository.run(0, "touch -t 202001010000 engine/target/*.txt && ./lockstep test EngineTest"))
                .containsSubsequence("package -DskipTests", "-am -pl engine\n", "surefire:test");
    }

    @Test
    void shouldFailUnlessATestRanAndPassed() throws Exception {
        repository.run(1, "./lockstep test EngineTest#failing");
        assertThat(repository.run(2, "./lockstep test EngineTest#missing")).contains("no test method matches");
        assertThat(repository.run(2, "./lockstep test Engine")).contains("there is no test class Engine");
        assertThat(repository.run(2, "./lockstep test EngineTest --long")).contains("takes only one of");
    }

    @Test
    void shouldTestChangedModulesAndThoseThatDependOnThem() throws Exception {
        assertThat(repository.run(0, "./lockstep test --changed")).doesNotContain("mvn");

        repository.write("ops/user/src/test/java/io/lockstep/user/NewTest.java", "@Tag(\"slow\")");
        assertThat(repository.run(0, "./lockstep test --changed"))
                .contains("-Dtest=io/lockstep/user/**/*Test,io/lockstep/chaostests/tidy/**/*Test, ", "JavaLint")
                .contains("-Dtest=io/lockstep/user/NewTest.java, -DexcludedGroups=long")
                .doesNotContain("python");

        repository.run(0, "git clean -fq && rm engine/src/main/java/Main.java && touch bot.py");
        assertThat(repository.run(0, "./lockstep test --changed"))
                .contains("-Dtest=io/lockstep/engine/**/*Test,io/lockstep/user/**/*Test,", "python --quick");
    }

    @Test
    void shouldRunEveryStageWithAll() throws Exception {
        assertThat(repository.run(2, "./lockstep test --all --quick")).contains("takes only one of");
        assertThat(repository.run(0, "./lockstep test --all"))
                .doesNotContain("Left out", "check-web.skip")
                .contains("verify -DskipTests", "dependency:build-classpath", "JavaLint", "python\n", "TestSummary")
                .containsSubsequence("Testing cells", "python pytest", "tests/demo_cell", "Testing faults")
                .contains(
                        "io/lockstep/simulation/**", "-Dtest=io/lockstep/cell/**", "-Dtest=io/lockstep/chaostests/**");
    }

    @Test
    void shouldNeedOnlyJavaByDefaultAndNameWhatItLeftOut() throws Exception {
        assertThat(repository.run(0, "./lockstep test"))
                .containsSubsequence(
                        "-Dcheck-web.skip",
                        "-DexcludedGroups=slow,long",
                        "StopAfterFailoverTest",
                        "Linting 4 Java files",
                        "JavaLint",
                        "Left out",
                        "Python",
                        "Passed")
                .doesNotContain("python", "io/lockstep/cell/**");
        assertThat(repository.run(1, "./lockstep test -Dmissing"))
                .contains("no test matches StoredCellsTest", "FAILED");
    }

    @Test
    void shouldRunAllInCiWithTheDataBesideTheClone() throws Exception {
        repository.copy(".ci/run");
        repository.stub("bin/id", "echo 1000"); // only root installs packages
        repository.stub("clone/.ci/install-services", "echo services");
        repository.stub("clone/lockstep", "echo \"$* [$LOCKSTEP_DATA]\"");
        repository.run(0, "mv .ci/run clone/.ci");
        final String ci = "env -u LOCKSTEP_DATA clone/.ci/run";

        assertThat(repository.run(0, ci)).isEqualTo("test --all []\n");
        assertThat(repository.run(0, ci + " -o")).isEqualTo("test --all -o []\n");
        assertThat(repository.run(0, ci + " io.UserTest")).isEqualTo("test io.UserTest []\n");
        repository.write("shared/data/README.md", "");
        assertThat(repository.run(0, ci + " --long cells"))
                .isEqualTo("test --long cells [" + repository.home() + "/shared/data]\n");
    }
}
