package io.lockstep.process.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class ProcessLogsTest {
    private static final String FILE = "logback.configurationFile";

    private final LoggerContext context = new LoggerContext();

    @AfterEach
    void forgetFile() {
        System.clearProperty(FILE);
        context.stop();
    }

    /** What a venue says may have lines of its own, which must not look like entries. */
    @Test
    void shouldKeepAnEntryOnOneLine() {
        assertThat(new ProcessLogs().configure(context)).isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);

        final Logger logger = context.getLogger("io.lockstep.Some");
        final ConsoleAppender<ILoggingEvent> appender = (ConsoleAppender<ILoggingEvent>)
                context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender("STDERR");
        final byte[] line = appender.getEncoder()
                .encode(new LoggingEvent("", logger, Level.WARN, "refused:\r\nno {}", null, new Object[] {"funds"}));
        assertThat(new String(line, StandardCharsets.UTF_8))
                .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3} WARN  Some - refused: \\| no funds\\R");
        assertThat(appender.getTarget()).isEqualTo("System.err");
    }

    @Test
    void shouldLeaveItToAFileOfLogbacks() {
        System.setProperty(FILE, "/some/logback.xml");

        assertThat(new ProcessLogs().configure(context)).isEqualTo(ExecutionStatus.INVOKE_NEXT_IF_ANY);
    }

    @Test
    void shouldBeFoundByLogback() {
        final LoggerContext ofThisProcess = (LoggerContext) LoggerFactory.getILoggerFactory();

        assertThat(ofThisProcess.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).getAppender("STDERR"))
                .isNotNull();
        assertThat(ofThisProcess.getLogger("io.netty").getLevel()).isEqualTo(Level.WARN);
    }
}
