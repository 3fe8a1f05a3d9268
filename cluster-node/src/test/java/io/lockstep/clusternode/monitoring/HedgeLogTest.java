package io.lockstep.clusternode.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.headline.HedgeProblem;
import io.lockstep.statemachine.headline.HedgeProblem.Kind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

final class HedgeLogTest {
    private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
    private final HedgeLog log = new HedgeLog(new SubstituteLogger("alerts", events, false));
    private long nowNs;

    private static HedgeProblem problem(Kind kind, String cause) {
        return new HedgeProblem(kind, "NAME", "S#0", "P#1", "P#1", cause, BigDecimal.ONE, "BTC");
    }

    private void pass(int seconds, HedgeProblem... problems) {
        for (int i = 0; i < seconds; i++) {
            nowNs += TestEngine.SECOND_NS;
            log.review(List.of(problems), nowNs);
        }
    }

    private List<String> lines() {
        return events.stream()
                .map(event -> event.getLevel() + " "
                        + MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()))
                .toList();
    }

    @Test
    void shouldLogEachCauseOfABlockedCloseAndItsEnd() {
        pass(70, problem(Kind.EXIT_BLOCKED, "NO_GATEWAY"));
        pass(5, problem(Kind.EXIT_BLOCKED, "STALE_BOOK"));
        pass(5);

        assertThat(lines()).hasSize(3).endsWith("INFO no longer applies: The BTC position of NAME cannot be closed");
        assertThat(lines().getFirst())
                .startsWith("WARN The BTC position of NAME cannot be closed. It waits for P#1: no gateway")
                .endsWith("alerts.md#lockstephedgeblocked");
        assertThat(lines().get(1)).contains("its prices are stale");
    }

    @Test
    void shouldLogNeitherABriefWaitNorABlockedEntry() {
        pass(2, problem(Kind.EXIT_BLOCKED, "NO_GATEWAY"));
        pass(70, problem(Kind.BLOCKED, "NO_GATEWAY"));
        assertThat(lines()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "BLOCKED", mode = EnumSource.Mode.EXCLUDE)
    void shouldUseTheWordsOfTheRunbook(Kind kind) throws IOException {
        final HedgeProblem problem = problem(kind, "NO_GATEWAY");
        pass(10, problem);
        assertThat(lines()).singleElement().asString().startsWith("WARN " + problem.title());
        assertThat(Files.readString(Path.of("../ops/runbooks/alerts.md"))).contains(problem.title());
    }
}
