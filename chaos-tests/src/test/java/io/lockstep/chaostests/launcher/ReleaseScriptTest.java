package io.lockstep.chaostests.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Programs;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code ops/package/release}, with stubs for the tests, the package build and the stored cell. */
@EnabledOnOs(OS.LINUX)
final class ReleaseScriptTest {
    private StubRepository repository;

    @BeforeEach
    void install(@TempDir Path directory) throws Exception {
        Programs.require("xz");
        repository = new StubRepository(directory);
        repository.copy("ops/package/release");
        repository.write("pom.xml", "  <version>0.9.0</version>\n");
        repository.write("CHANGELOG.md", "# Changelog\n\n## 0.9.0 (unreleased)\n\nNew\n\n## 0.8.0\n\nOld\n");
        repository.write("ops/compatibility/releases.txt", "# Releases\n0.8.0 HEAD~1\n");
        repository.stub(".ci/run", "[ \"$*\" != \"${FAILING-none}\" ]");
        repository.stub("ops/package/sync-version", "");
        repository.stub("gateway-ingress/python/check", "");
        repository.stub("lockstep", """
            case $1 in
                package) cd target && touch lockstep.whl lockstep-0.9.0-image.tar && sha256sum lockstep.whl >SHA256SUMS ;;
                chaos)
                        mkdir -p "${!#}"/stored-cell-1/{deployment,data/paper/{logs,node-0}}
                        touch "${!#}"/stored-cell-1/deployment/{lockstep.conf,bot.py,portfolio.jar} ;;
            esac""");
        repository.commit();
    }

    @Test
    void shouldTagPackageAndBeginTheNextVersion() throws Exception {
        repository.run(0, "ops/package/release 0.10.0");

        assertThat(repository.run(0, "git status --porcelain && git log --format=%s%d"))
                .matches(
                        "\\[release] Begin 0.10.0 .*\n\\[release] Release 0.9.0 \\(tag: v0.9.0\\)\ntest \\(tag: v0.8.0\\)\n");
        final String commit =
                repository.run(0, "git rev-parse --short=8 HEAD~1").strip();
        assertThat(repository.run(0, "tail -qn 1 ops/compatibility/releases.txt pom.xml"))
                .isEqualTo("0.9.0 " + commit + "\n  <version>0.10.0</version>\n");
        assertThat(repository.run(0, "tar -tf ops/compatibility/src/test/stored/" + commit + "/cell.tar.xz"))
                .contains("node-0")
                .doesNotContain("logs");
        assertThat(repository.run(0, "cat CHANGELOG.md")).contains("## 0.10.0 (unreleased)\n\n## 0.9.0 - 2");
        assertThat(repository.run(0, "cat target/release-notes.md")).isEqualToIgnoringWhitespace("New");
        assertThat(repository.run(0, "cd target/release && sha256sum -c SHA256SUMS"))
                .contains("lockstep.whl: OK", "image.tar: OK");
    }

    @Test
    void shouldChangeNothingUnlessTheReleaseIsReady() throws Exception {
        repository.run(1, "FAILING='--long all' ops/package/release 0.10.0");
        assertThat(repository.run(2, "ops/package/release 0.8.1")).contains("later than 0.9.0");
        assertThat(repository.run(2, "ops/package/release --packages")).contains("not the tag v0.9.0");
        assertThat(repository.run(2, "touch new && ops/package/release --tested 0.10.0"))
                .contains("has changes");
        assertThat(repository.run(0, "git tag && git log --format=%s")).isEqualTo("test\n");
    }
}
