package io.lockstep.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.lockstep.process.Transition;
import java.util.List;
import org.slf4j.Logger;

/**
 * What a process says, and where: on stderr, so that scripts can read what a command prints. {@code -Dlockstep.log=DEBUG} shows more. A
 * file of Logback's own comes first, where there is one; to read such a file takes a third of a process's start, so there is none
 * for this.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_LOW_PRIORITY)
public final class ProcessLogs extends ContextAwareBase implements Configurator {
    private static final String LEVEL = "lockstep.log";

    /** The last part keeps each entry on one line, whatever a venue says. */
    private static final String PATTERN =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %logger{0} - %replace(%msg){'[\\r\\n]+', ' | '}%n";

    private static final String FILE = "logback.configurationFile";
    private static final List<String> FILES = List.of("logback-test.xml", "logback.xml");
    private static final List<String> TALKATIVE = List.of("io.netty", "org.apache.curator", "org.apache.zookeeper");

    private static Encoder<ILoggingEvent> encoder(String format) {
        if (format.equalsIgnoreCase("json")) {
            return new JsonLogEncoder();
        }
        if (!format.isEmpty() && !format.equalsIgnoreCase("text")) {
            System.err.println(
                    "warning: LOCKSTEP_LOG_FORMAT must be text or json, but is \"" + format + "\". Logging as text");
        }
        final PatternLayoutEncoder text = new PatternLayoutEncoder();
        text.setPattern(PATTERN);
        return text;
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        Transition.begin();
        if (System.getProperty(FILE) != null
                || FILES.stream().anyMatch(file -> ClassLoader.getSystemResource(file) != null)) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        final Encoder<ILoggingEvent> encoder = encoder(System.getenv().getOrDefault("LOCKSTEP_LOG_FORMAT", ""));
        encoder.setContext(context);
        encoder.start();
        final ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName("STDERR");
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        TALKATIVE.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        // Netty warns on a machine without a network card, although a random id serves it as well.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        final ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty(LEVEL), Level.INFO));
        root.addAppender(appender);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
