package io.lockstep.chaostests.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The graph of the modules: a new arrow in it is a decision, not an import. */
final class ModulesTest {
    private static final Path ROOT = Path.of(System.getProperty("lockstep.root", ".."));
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final Pattern DEPENDENCY = Pattern.compile("<dependency>(.+?)</dependency>", Pattern.DOTALL);
    private static final Pattern OURS =
            Pattern.compile("<groupId>io\\.lockstep</groupId>\\s*<artifactId>(.+?)</artifactId>");

    /** What each module's main code uses of the others. What is shipped uses nothing of {@code chaos-tests}. */
    private static final String USES = """
        codecs:
        state-machine/strategy-api:
        state-machine: codecs strategy-api
        state-machine/strategies: state-machine
        state-machine/events: codecs state-machine
        gateway-ingress/process: codecs
        gateway-ingress/commands: codecs process state-machine
        gateway-ingress/python: codecs state-machine
        cluster-node: codecs process state-machine strategies
        gateway-ingress: codecs commands process state-machine
        archive-tools: codecs events state-machine strategies
        archive-tools/market-files: codecs gateway-ingress
        archive-tools/history: codecs gateway-ingress market-files process
        gateway-egress/venue-simulator: codecs gateway-ingress process
        gateway-egress: codecs gateway-ingress process state-machine
        gateway-egress/observer: archive-tools codecs events process state-machine strategies
        gateway-egress/edge: archive-tools codecs commands events history observer process state-machine strategies
        gateway-egress/connect: archive-tools codecs commands events gateway-egress observer process state-machine strategies
        gateway-egress/firm-risk: archive-tools codecs gateway-egress observer process state-machine strategies
        ops/backtest: archive-tools codecs events gateway-egress gateway-ingress history market-files process python\
         state-machine strategies venue-simulator
        ops/bots: archive-tools backtest codecs commands edge events gateway-ingress history observer process python state-machine\
         strategies
        ops/offsite: archive-tools cluster-node codecs process
        ops/cli: cluster-node codecs gateway-egress gateway-ingress
        ops/cell: archive-tools backtest bots cli cluster-node codecs edge events firm-risk gateway-egress gateway-ingress history\
         market-files observer process python state-machine strategies venue-simulator
        chaos-tests: archive-tools cell cluster-node codecs connect events firm-risk gateway-egress gateway-ingress process\
         services state-machine venue-simulator
        chaos-tests/services: codecs
        chaos-tests/testkit: codecs services state-machine
        chaos-tests/simulation: cell codecs commands events firm-risk gateway-egress gateway-ingress observer process services state-machine\
         strategies testkit venue-simulator
        chaos-tests/benchmarks: archive-tools backtest cell chaos-tests cluster-node codecs commands connect edge events\
         gateway-egress gateway-ingress market-files process services state-machine strategies testkit venue-simulator
        ops/compatibility:
        ops/lint:
        """;

    private static List<String> modules() throws IOException {
        return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
    }

    private static String uses(String module) throws IOException {
        final String pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
        return DEPENDENCY
                .matcher(pom)
                .results()
                .map(MatchResult::group)
                .filter(dependency -> !dependency.contains("<scope>test</scope>"))
                .flatMap(dependency -> OURS.matcher(dependency).results())
                .map(ours -> " " + ours.group(1))
                .sorted()
                .collect(Collectors.joining("", module + ":", "\n"));
    }

    @Test
    void shouldUseOnlyWhatWasDecided() throws IOException {
        final StringBuilder found = new StringBuilder();
        for (final String module : modules()) {
            found.append(uses(module));
        }
        assertThat(found).hasToString(USES);
    }

    /** Modules without a cycle can still make one between their folders, and then the folders hide the architecture. */
    @Test
    void shouldHaveNoCycleBetweenTopLevelFolders() throws IOException {
        final Map<String, String> folderByArtifact = new HashMap<>();
        for (final String module : modules()) {
            folderByArtifact.put(module.substring(module.lastIndexOf('/') + 1), module.split("/")[0]);
        }
        final Map<String, Set<String>> folders = new TreeMap<>();
        for (final String module : modules()) {
            final String folder = module.split("/")[0];
            final Set<String> used = folders.computeIfAbsent(folder, _ -> new TreeSet<>());
            Stream.of(uses(module).strip().split(" "))
                    .skip(1)
                    .map(folderByArtifact::get)
                    .forEach(used::add);
            used.remove(folder);
        }
        assertThat(PackageCyclesTest.cycles(folders)).isEmpty();
    }

    @Test
    void shouldAppearInTheDiagramAboveTheirDependencies() throws IOException {
        final List<List<String>> rows = Files.readAllLines(ROOT.resolve("ops/docs/concepts/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("Each module depends only on"))
                .skip(2)
                .takeWhile(line -> !line.isBlank())
                .map(line -> List.of(line.strip().split(", ")))
                .toList();
        for (final String module : modules()) {
            final String name = module.substring(module.lastIndexOf('/') + 1);
            assertThat(rows).as("the row of %s", name).anyMatch(row -> row.contains(name));
            final List<String> below = rows.stream()
                    .dropWhile(row -> !row.contains(name))
                    .skip(1)
                    .flatMap(List::stream)
                    .toList();
            assertThat(Stream.of(uses(module).strip().split(" ")).skip(1))
                    .as("the dependencies of %s", name)
                    .allMatch(below::contains);
        }
    }

    @Test
    void shouldStandInTheArchitecture() throws IOException {
        assertThat(Files.readString(ROOT.resolve("ops/docs/concepts/architecture.md")))
                .contains(modules().stream()
                        .map(module -> "\n| `" + module + "` |")
                        .toList());
    }
}
