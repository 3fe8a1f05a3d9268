package io.lockstep.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestSummaryTest {
    @Test
    void shouldRankClassesAndFindUnlistedSkips(@TempDir Path directory) throws Exception {
        final TestSummary summary = new TestSummary();
        summary.read(Files.writeString(directory.resolve("surefire.xml"), """
            <testsuite name="BrowserTest" time="4.2">
              <testcase name="draws" classname="BrowserTest" time="0.1">
                <skipped><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no chromium
                  at BrowserTest.draws]]></skipped>
              </testcase>
              <testcase name="reads" classname="DataTest" time="0">
                <skipped>org.opentest4j.TestAbortedException:
                  assumption was not met due to: [set LOCKSTEP_DATA]</skipped>
              </testcase>
            </testsuite>"""));
        summary.read(Files.writeString(directory.resolve("pytest.xml"), """
            <testsuites><testsuite name="pytest" time="9">
              <testcase classname="tests.test_bot" name="first" time="3"/>
              <testcase classname="tests.test_bot" name="second" time="4"/>
              <testcase classname="" name="tests.test_optimize" time="0"><skipped message="no optuna"/></testcase>
            </testsuite></testsuites>"""));

        assertThat(summary.lines())
                .containsSubsequence(
                        "    7 s  tests.test_bot",
                        "    4 s  BrowserTest",
                        "  BrowserTest: no chromium",
                        "  DataTest: [set LOCKSTEP_DATA]",
                        "  tests.test_optimize: no optuna");
        assertThat(summary.skippedExcept(List.of("BrowserTest"), false)).containsExactly("tests.test_optimize");
        assertThat(summary.skippedExcept(List.of("BrowserTest"), true))
                .containsExactly("DataTest", "tests.test_optimize");
    }
}
