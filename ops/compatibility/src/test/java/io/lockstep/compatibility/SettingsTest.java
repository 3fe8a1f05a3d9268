package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.connect.ConnectConfig;
import io.lockstep.edge.EdgeConfig;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.feed.FeedConfig;
import io.lockstep.gatewayingress.record.RecordConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.venue.VenueConfig;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each released setting stands in the list with a value that is not its default, and still does something: what its process
 * makes of its settings is another with it than without it. Where it is a list of objects, so does each of their fields.
 * Each "given" adds another setting, without which it would be refused.
 */
final class SettingsTest {
    private static final List<String> FILES = List.of(
            "calc",
            "cell",
            "connect",
            "edge",
            "feed",
            "gateway",
            "node",
            "offsite",
            "operator",
            "record",
            "runner",
            "venue");

    /** Loading does not show their effect: they are read on first use, or name a certificate or secret that must exist. */
    private static final Pattern PATH_ONLY = Pattern.compile(
            "\\w+\\.vault\\..*|connect\\.(notify\\..*|traces\\.certificates|kafka\\.(properties-file|orders\\.require-authentication))"
                    + "|calc\\.beside-gateway|node\\.check-clock|operator\\.(cell-name|firm|strategies|zookeeper|require-.*)");

    private static final String IS = " = ";
    private static final String GIVEN = " given ";

    static Set<String> released() throws IOException {
        return new ReleasedList("settings").items();
    }

    @ParameterizedTest
    @MethodSource("released")
    void shouldStillMatter(String item) {
        final int dot = item.indexOf('.');
        final String file = item.substring(0, dot);
        final String[] settings = item.substring(dot + 1).replaceFirst(IS, "=").split(GIVEN);
        final List<String> others = Stream.of(settings)
                .skip(1)
                .map(other -> other.replaceFirst(IS, "="))
                .toList();
        final String with = load(file, others, settings[0]);
        assertThat(load(file, others, settings[0])).isEqualTo(with);
        assertThat(load(file, others)).as("no longer does anything: " + item).isNotEqualTo(with);
        final int equals = settings[0].indexOf('=') + 1;
        for (ConfigList less : withoutOneField(settings[0].substring(equals))) {
            final String setting = settings[0].substring(0, equals) + less.render(ConfigRenderOptions.concise());
            assertThat(isMissed(file, others, setting, with))
                    .as("a field is no longer read: %s is the same as %s", item, setting)
                    .isTrue();
        }
    }

    /** A process rejects a path that its defaults lack, so a removed one would break the files that set it. */
    @Test
    void shouldAcceptEveryReleasedPath() throws IOException {
        final Set<String> paths = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("../config"), "*.conf")) {
            files.forEach(file -> addPaths(
                    "",
                    ConfigFactory.parseFile(file.toFile())
                            .resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true))
                            .root(),
                    paths));
        }
        new ReleasedList("setting-paths").check(paths);
    }

    private static void addPaths(String prefix, ConfigObject object, Set<String> paths) {
        object.forEach((key, value) -> {
            paths.add(prefix + key);
            if (value instanceof ConfigObject inner) {
                addPaths(prefix + key + ".", inner, paths);
            }
        });
    }

    @Test
    void shouldConfigureEveryProcessFromAReleasedDeploymentFile(@TempDir Path directory) throws IOException {
        final Path cell = directory.resolve("cell");
        Programs.run(InitMain.class, 0, cell, "--hosts", "10.0.0.1,10.0.0.2,10.0.0.3", "--operators", "alice,bob");
        final Path file = Files.write(
                cell.resolve("lockstep.conf"),
                Files.readAllBytes(StoredFolder.file("c04bf2de/deployment/lockstep.conf")));
        final String egress = "egress-host=localhost";
        assertThat(List.of(
                        NodeConfig.load(file, List.of("id=1")),
                        GatewayConfig.load(file, List.of("id=2", egress)),
                        FeedConfig.load(file, List.of("source-id=1", egress)),
                        EdgeConfig.load(file, List.of(egress))))
                .allSatisfy(config -> assertThat(Described.text(config)).contains("10.0.0.3"));
        assertThat(Described.text(CellConfig.load(file, List.of()))).contains("ETHUSDT", "hold", "maker-btc-spot");
    }

    /** At a release each new setting gets a line with its default; give it another value, or the test above says so. */
    @Test
    void shouldListEachSettingAtARelease() throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            final ReleasedList list = new ReleasedList("settings");
            final Set<String> unlisted = new TreeSet<>();
            for (String file : FILES) {
                ConfigFiles.load(file, null, List.of()).entrySet().forEach(entry -> {
                    final String setting = file + "." + entry.getKey() + IS;
                    if (!PATH_ONLY.matcher(file + "." + entry.getKey()).matches()
                            && list.items().stream().noneMatch(item -> item.startsWith(setting))) {
                        unlisted.add(setting + entry.getValue().unwrapped());
                    }
                });
            }
            list.add(unlisted);
        }
    }

    private static String load(String file, List<String> others, String setting) {
        final List<String> all = new ArrayList<>(others);
        all.add(setting);
        return load(file, all);
    }

    /** What a process makes of its settings. */
    private static String load(String file, List<String> settings) {
        return Described.text(
                switch (file) {
                    case "calc" -> loadPackagePrivate("io.lockstep.bots.calc.CalcConfig", settings);
                    case "connect" -> ConnectConfig.load(null, settings);
                    case "offsite" -> loadPackagePrivate("io.lockstep.offsite.OffsiteConfig", settings);
                    case "runner" -> loadPackagePrivate("io.lockstep.bots.runner.RunnerConfig", settings);
                    case "cell" -> CellConfig.load(null, settings);
                    case "edge" -> EdgeConfig.load(null, settings);
                    case "feed" -> FeedConfig.load(null, settings);
                    case "gateway" -> GatewayConfig.load(null, settings);
                    case "node" -> NodeConfig.load(null, settings);
                    case "operator" -> OperatorConfig.load(null, settings);
                    case "record" ->
                        RecordConfig.load(
                                null,
                                Stream.concat(Stream.of("symbols=[\"BTCUSDT\"]"), settings.stream())
                                        .toList());
                    case "venue" -> VenueConfig.load(null, settings);
                    default -> throw new IllegalArgumentException("no process has the settings " + file);
                });
    }

    private static Object loadPackagePrivate(String type, List<String> settings) {
        try {
            final Method load = Class.forName(type).getDeclaredMethod("load", Path.class, List.class);
            load.setAccessible(true);
            return load.invoke(null, null, settings);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether a process is told that something is missing, or makes something else of it. */
    private static boolean isMissed(String file, List<String> others, String setting, String whole) {
        try {
            return !load(file, others, setting).equals(whole);
        } catch (RuntimeException e) {
            return true;
        }
    }

    private static List<ConfigList> withoutOneField(String value) {
        final List<ConfigList> all = new ArrayList<>();
        if (value.startsWith("[{")) {
            final ConfigList list = ConfigFactory.parseString("list = " + value).getList("list");
            for (int i = 0; i < list.size(); i++) {
                for (ConfigObject less : withoutOneField((ConfigObject) list.get(i))) {
                    final List<ConfigValue> values = new ArrayList<>(list);
                    values.set(i, less);
                    all.add(ConfigValueFactory.fromIterable(values));
                }
            }
        }
        return all;
    }

    private static List<ConfigObject> withoutOneField(ConfigObject object) {
        final List<ConfigObject> all = new ArrayList<>();
        object.forEach((key, value) -> {
            if (value instanceof ConfigObject inner) {
                withoutOneField(inner).forEach(less -> all.add(object.withValue(key, less)));
            } else {
                all.add(object.withoutKey(key));
            }
        });
        return all;
    }
}
