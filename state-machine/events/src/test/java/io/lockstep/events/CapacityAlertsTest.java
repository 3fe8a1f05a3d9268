package io.lockstep.events;

import static io.lockstep.events.ScriptedLog.FEED;
import static io.lockstep.events.ScriptedLog.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.LimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.Limit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The alerts about capacities and retired shards, on a real engine. */
final class CapacityAlertsTest {
    private final ScriptedLog log = new ScriptedLog();

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            log.elapse(Duration.ofSeconds(1));
        }
    }

    private List<Notification> notifications(Topic topic) {
        final List<Notification> all = new ArrayList<>();
        final MonitorState start = MonitorState.startingAt(Instant.EPOCH);
        log.replay(
                new AlertMonitor(Thresholds.DEFAULT, start, Set::of, (found, _) -> all.addAll(found)),
                StreamStart.BEGINNING,
                0);
        return all.stream().filter(each -> each.topic() == topic).toList();
    }

    @Test
    void shouldWarnOfANearlyFullCapacityUntilItIsRaised() {
        log.send(
                OPERATOR,
                log.begin(new StrategyDefinedEncoder())
                        .strategyId(204)
                        .otherShardId(65_535)
                        .kind("momentum")
                        .name("late"));
        pass(2);
        log.send(
                OPERATOR,
                log.begin(new LimitSetEncoder())
                        .limitId((short) Limit.STRATEGIES.ordinal())
                        .value(512));
        pass(2);

        final List<Notification> warnings = notifications(Topic.CAPACITY);
        assertThat(warnings)
                .extracting(Notification::status)
                .containsExactly(Notification.Status.FIRING, Notification.Status.RESOLVED);
        assertThat(warnings.getFirst().text()).contains("room for 51 more", "command retire");
    }

    @Test
    void shouldNotReportTheStaleFeedOfARetiredShard() {
        log.send(OPERATOR, log.begin(new ScopeRetiredEncoder()).scopeKind(Scope.SHARD));
        log.send(FEED, log.begin(new FeedStatusEncoder()).state(FeedState.STALE));
        pass(60);

        assertThat(notifications(Topic.STALE_FEED)).isEmpty();
    }

    private void addStrategyAndPassADay(int id) {
        log.send(
                OPERATOR,
                log.begin(new StrategyDefinedEncoder())
                        .strategyId(id)
                        .otherShardId(65_535)
                        .kind("momentum")
                        .name("s" + id));
        log.elapse(Duration.ofDays(1));
        pass(2);
    }

    /** Five ids a day fill the 256 on day 51, and reach 80 % only on day 41. */
    @Test
    void shouldWarnAMonthBeforeAGrowingTableIsFull() {
        IntStream.rangeClosed(1, 14).forEach(day -> addStrategyAndPassADay(5 * day));
        assertThat(notifications(Topic.CAPACITY)).isEmpty();
        IntStream.rangeClosed(15, 20).forEach(day -> addStrategyAndPassADay(5 * day));
        assertThat(notifications(Topic.CAPACITY))
                .extracting(Notification::status)
                .containsExactly(Notification.Status.FIRING);
    }

    /** The ids of bots and hooks begin at 100. */
    @Test
    void shouldNotTakeOneStepForATrend() {
        IntStream.of(5, 6, 7, 100, 101).forEach(this::addStrategyAndPassADay);
        assertThat(notifications(Topic.CAPACITY)).isEmpty();
    }
}
