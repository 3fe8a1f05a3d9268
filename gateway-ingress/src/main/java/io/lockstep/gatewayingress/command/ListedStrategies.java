package io.lockstep.gatewayingress.command;

import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The part of {@code apply} that handles the section {@code trading}. It needs Python and jars, so it is outside the core class path. */
public interface ListedStrategies {
    String SECTION = "trading";

    /** Found by {@link ServiceLoader}. */
    interface Provider {
        ListedStrategies read(Path deploymentFile) throws IOException;
    }

    /** The planned changes. Creating it changes nothing. */
    interface Plan {
        /** The section {@code cell}, with what the strategies need. */
        CellConfig cell() throws IOException;

        /** A line for each change that {@link CellChanges} does not list. */
        List<String> changes();

        /** What the changes will not achieve. */
        default List<String> notes() {
            return List.of();
        }

        /** For a dry run: a line for each new instrument that cannot be traded. */
        default List<String> unsupported(Deployment deployment) throws IOException {
            return UnservedInstruments.query(deployment).lines().stream()
                    .map(line -> "warning: " + line)
                    .toList();
        }

        /** The strategies that are not in {@link #cell}. */
        default List<String> bots() {
            return List.of();
        }

        /** After {@link #finish}: the number of bots that start or restart. */
        default int startedBots() {
            return 0;
        }

        /** Before {@link CellApply}: uploads the code, and makes the feeds publish new pairs. */
        void prepare() throws IOException;

        /** Within {@link CellApply}, before any strategy starts. */
        default void afterShards() throws IOException {}

        /** Within {@link CellApply}: a strategy's parameters, with those that depend on its shards' prices. */
        default Optional<Map<String, String>> parameters(CellConfig.Strategy strategy) throws IOException {
            return Optional.of(strategy.parameters());
        }

        /** After {@link CellApply}: starts and updates the bots. */
        void finish() throws IOException;
    }

    /** For a file without the section. */
    record OnlyCell(CellConfig cell) implements Plan {
        @Override
        public List<String> changes() {
            return List.of();
        }

        @Override
        public void prepare() {}

        @Override
        public void finish() {}
    }

    /** Imports the strategies, which can take longer than an idle session lasts. Null if the file has no such section. */
    static @Nullable ListedStrategies in(@Nullable Path file) throws IOException {
        if (file == null
                || SettingsFile.ifDeployment(file) == null
                || !SettingsFile.read(file).sections().contains(SECTION)) {
            return null;
        }
        return ServiceLoader.load(Provider.class)
                .findFirst()
                .orElseThrow(() ->
                        new IOException("the section trading needs the module cell, which this installation lacks"))
                .read(file);
    }

    /** Whether Java strategies download their warm-up, as the bots do. */
    boolean downloadsHistory();

    /** The warm-up of Java strategies: the exchange's history, unless the cell trades a synthetic market. */
    HistorySource history(HistorySource ofExchange, Consumer<String> output);

    Plan plan(
            Commands commands, OperatorConfig operator, boolean prunes, boolean startsStopped, Consumer<String> output)
            throws IOException;
}
