package io.lockstep.events;

import static io.lockstep.events.ScriptedLog.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.PairsSelectedEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.stream.StreamStart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PairListAlertTest {
    private final ScriptedLog log = new ScriptedLog();

    @Test
    void shouldReportAnOverduePairListUntilItsNextSelection() {
        final PortfolioDefinedEncoder bot = log.begin(new PortfolioDefinedEncoder())
                .strategyId(9)
                .kind("bot:")
                .name("leaders");
        bot.shardsCount(1).next().shardId(0);
        log.send(OPERATOR, bot);
        log.send(OPERATOR, log.begin(new StrategyCommandEncoder()).strategyId(9).action(StrategyAction.START));
        for (final int seconds : List.of(650, 700, 20)) {
            final PairsSelectedEncoder selected = log.begin(new PairsSelectedEncoder())
                    .strategyId(9)
                    .candidates(5)
                    .intervalSeconds(60);
            selected.shardsCount(0);
            log.send(OPERATOR, selected);
            for (int i = 0; i < seconds; i++) {
                log.elapse(Duration.ofSeconds(1));
                log.quote(0, 6_000_000);
            }
        }
        final List<Notification> all = new ArrayList<>();
        final MonitorState start = MonitorState.startingAt(Instant.EPOCH);
        final var monitor = new AlertMonitor(Thresholds.DEFAULT, start, Set::of, (found, _) -> all.addAll(found));
        log.replay(monitor, StreamStart.BEGINNING, 0);

        assertThat(all)
                .filteredOn(each -> each.topic() == Topic.STALE_FEED)
                .allMatch(each -> each.title().equals("The pair list of leaders is overdue"))
                .extracting(each -> each.status().toString())
                .containsExactly("FIRING", "RESOLVED");
    }
}
