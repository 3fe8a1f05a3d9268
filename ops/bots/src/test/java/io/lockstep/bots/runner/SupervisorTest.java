package io.lockstep.bots.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.BotInfo.State;
import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.edge.bots.RunnerReport;
import io.lockstep.edge.model.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts, upgrades and reports, in virtual time. */
final class SupervisorTest {
    private static final class FakeChild implements Child {
        private final int version;
        private final BotLog log;
        private final List<String> signals = new ArrayList<>();
        private @Nullable String exit;

        private FakeChild(int version, BotLog log) {
            this.version = version;
            this.log = log;
        }

        @Override
        public boolean isRunning() {
            return true;
        }

        @Override
        public @Nullable String exit() {
            return exit;
        }

        @Override
        public void terminate() {
            signals.add("TERM");
        }

        @Override
        public void kill() {
            signals.add("KILL");
        }
    }

    private final List<FakeChild> children = new ArrayList<>();
    private Supervisor supervisor;
    private long nowNs = -5;

    @BeforeEach
    void create(@TempDir Path directory) {
        supervisor = new Supervisor(
                (bot, log) -> {
                    children.add(new FakeChild(bot.version(), log));
                    return children.getLast();
                },
                directory::resolve);
    }

    private List<RunnerReport.Bot> exchange(String edge, int version, String... bots) {
        final List<RunnerReport.Bot> report = supervisor.report();
        supervisor.onResponse(
                report,
                new Assignments(
                        edge,
                        Stream.of(bots)
                                .map(name -> new Assignments.Bot(name, version, ""))
                                .toList()));
        pass(0);
        return report;
    }

    private void pass(int seconds) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
        supervisor.poll(nowNs);
    }

    private int secondsUntilRestartAfterACrash() {
        final int before = children.size();
        children.getLast().exit = "exit code 1";
        pass(0);
        int seconds = 0;
        for (; children.size() == before && seconds < 1_000; seconds++) {
            assertThat(supervisor.states().getFirst().state()).isEqualTo(State.BACKOFF);
            pass(1);
        }
        return seconds;
    }

    @Test
    void shouldBackOffUntilTheBotIsStableOrHasANewVersion() {
        exchange("edge", 1, "cross");
        assertThat(Stream.generate(this::secondsUntilRestartAfterACrash).limit(8))
                .containsExactly(1, 2, 4, 8, 16, 32, 60, 60);
        assertThat(supervisor.states().getFirst().restarts()).isEqualTo(8);
        pass(60);
        assertThat(secondsUntilRestartAfterACrash()).isEqualTo(1);
        children.getLast().exit = "exit code 1";
        exchange("edge", 2, "cross");
        assertThat(supervisor.states())
                .containsExactly(new RunnerReport.Bot("cross", State.RUNNING, 2, 0, null, List.of()));
    }

    @Test
    void shouldStartANewVersionOnlyAfterTheOldOneHasEnded() {
        exchange("edge", 1, "cross");
        exchange("edge", 2, "cross");
        pass(15);
        assertThat(children.getFirst().signals).containsExactly("TERM");
        pass(1);
        assertThat(children.getFirst().signals).containsExactly("TERM", "KILL");
        assertThat(children).hasSize(1);
        children.getFirst().exit = "ended by signal 9";
        pass(0);
        assertThat(children).extracting(child -> child.version).containsExactly(1, 2);
    }

    @Test
    void shouldStopBotsThatAreUnassignedOrBelongToAnotherProcess() {
        for (final Runnable cause :
                List.<Runnable>of(() -> exchange("edge", 1), supervisor::onReplaced, supervisor::shutDown)) {
            exchange("edge", 1, "cross");
            cause.run();
            pass(0);
            assertThat(children.getLast().signals).containsExactly("TERM");
            children.getLast().exit = "exit code 0";
            pass(100);
            assertThat(supervisor.isIdle()).isTrue();
        }
        assertThat(children).hasSize(3);
    }

    @Test
    void shouldSendEachLineUntilAcceptedAndAgainToARestartedEdge() {
        exchange("edge", 1, "cross");
        children.getFirst().log.add("hello");
        supervisor.report(); // lost
        assertThat(exchange("edge", 1, "cross").getFirst().log())
                .map(BotLogLine::text)
                .containsExactly("[runner] starting version 1", "hello");
        assertThat(exchange("restarted", 1, "cross").getFirst().log()).isEmpty();
        assertThat(exchange("restarted", 1, "cross").getFirst().log()).hasSize(2);
    }

    @Test
    void shouldKeepReportsSmallAndFairWhenABotFloodsItsLog() {
        exchange("edge", 1, "a", "b");
        for (int i = 0; i < 1_100; i++) {
            children.getFirst().log.add("\"😀".repeat(400));
        }
        children.getLast().log.add("quiet");
        final List<List<RunnerReport.Bot>> reports =
                List.of(exchange("edge", 1, "a", "b"), exchange("edge", 1, "a", "b"));
        assertThat(reports)
                .allSatisfy(report -> assertThat(Json.bytes(report).length).isLessThan(40_000));
        assertThat(reports.toString()).contains("quiet");
    }
}
