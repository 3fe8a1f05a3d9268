package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class WaitLogTest {
    @Test
    void shouldWarnOnceWhenAnExpectedFailureLasts() {
        final var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(WaitLogTest.class);
        final ListAppender<ILoggingEvent> entries = new ListAppender<>();
        entries.start();
        logger.addAppender(entries);
        logger.setLevel(ch.qos.logback.classic.Level.INFO);
        final WaitLog log = new WaitLog(logger);

        List.of(true, true, false, false).forEach(isExpected -> log.onFailure("refused", isExpected));
        log.onSuccess();
        log.onFailure("refused");

        assertThat(entries.list).map(each -> each.getLevel().toString()).containsExactly("INFO", "WARN", "WARN");
    }
}
