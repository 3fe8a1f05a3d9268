package io.lockstep.chaostests.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Consumers of the engine's outputs read the event model, and do not decode messages themselves. */
final class EventConsumersTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", ".."));
    private static final Pattern OUTPUT_DECODER =
            Pattern.compile("io\\.lockstep\\.codecs\\.outbox\\.(\\w*Decoder|\\*)");

    /** Paths in these modules that are not consumers of events, each with its reason. */
    private static final Map<String, String> EXEMPT = Map.of(
            "/whatif/Side.java", "compares the outputs of two engines byte by byte",
            "/backtest/cell/PaperGateway.java", "is an order gateway, which reads its outbox",
            "/backtest/cell/VirtualLog.java", "routes outputs by their header, as the cluster does",
            "/cell/audit/", "must be independent of the code that it checks");

    @ParameterizedTest
    @ValueSource(strings = {"archive-tools", "gateway-egress/edge", "ops/backtest", "ops/cell"})
    void shouldImportNoOutputDecoder(String module) throws IOException {
        final List<Path> violations = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final boolean isExempt = EXEMPT.keySet().stream().anyMatch(file.toString()::contains);
                if (!isExempt && OUTPUT_DECODER.matcher(Files.readString(file)).find()) {
                    violations.add(file);
                }
            }
        }
        assertThat(violations).as("use the module state-machine/events instead").isEmpty();
    }
}
