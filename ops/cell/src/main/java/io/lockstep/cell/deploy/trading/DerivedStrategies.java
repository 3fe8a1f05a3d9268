package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The entries of {@code cell.strategies} for jars and included strategies. */
final class DerivedStrategies {
    private static final String STAKE = "stake";
    private static final String PARAMETERS = "parameters";

    private final Map<Pair, Integer> shardIds;
    private final Map<String, Integer> ids;
    private final Map<String, Map<String, Object>> entries = new LinkedHashMap<>();
    private final Map<String, IncludedStrategy> unsized = new LinkedHashMap<>();

    /** @param previous the entries of the last apply */
    DerivedStrategies(
            Trading trading,
            Map<Pair, Integer> shardIds,
            Map<String, Integer> logged,
            List<? extends Config> previous) {
        this.shardIds = shardIds;
        ids = new HashMap<>(logged);
        for (final ListedStrategy.Jar jar : trading.all(ListedStrategy.Jar.class)) {
            add(jar.name(), jar.kind().id(), jar.pairs(trading.quote()), jar.parameters());
        }
        for (final IncludedStrategy listed : trading.all(IncludedStrategy.class)) {
            for (final IncludedStrategy.Copy copy : listed.copies(trading.quote())) {
                add(copy.name(), listed.kind().label(), copy.legs(), listed.parameters());
                if (!listed.derivedSizes().isEmpty()) {
                    unsized.put(copy.name(), listed);
                }
            }
        }
        previous.stream()
                .filter(each -> logged.containsKey(each.getString("name")))
                .forEach(this::keepSizes);
    }

    private void add(String name, String kind, List<Pair> pairs, Map<String, String> parameters) {
        final int free = IntStream.iterate(1, id -> id + 1)
                .filter(id -> !ids.containsValue(id))
                .findFirst()
                .orElseThrow();
        final Map<String, Object> entry = new HashMap<>(Map.of("name", name, "kind", kind, PARAMETERS, parameters));
        entry.put("id", ids.computeIfAbsent(name, _ -> free));
        entry.put("shards", pairs.stream().map(shardIds::get).toList());
        entry.put("start", true);
        if (entries.put(name, entry) != null) {
            throw new IllegalArgumentException(
                    "two strategies would be named " + name + ": rename one in trading.strategies");
        }
    }

    /** Quantities change only with the stake, so that an apply at another price causes no trade. */
    private void keepSizes(Config previous) {
        final String name = previous.getString("name");
        final IncludedStrategy listed = unsized.get(name);
        if (listed != null
                && previous.hasPath(STAKE)
                && previous.getAnyRef(STAKE).equals(stakes(listed))
                && previous.getIntList("shards").equals(entry(name).get("shards"))) {
            setSizes(
                    name,
                    listed.derivedSizes().keySet().stream()
                            .collect(Collectors.toMap(size -> size, previous.getConfig(PARAMETERS)::getString)));
        }
    }

    /** For each derived parameter, the stake that it follows from. */
    private static Map<String, String> stakes(IncludedStrategy listed) {
        return listed.derivedSizes().keySet().stream()
                .collect(Collectors.toMap(size -> size, _ -> String.valueOf(listed.stake())));
    }

    /** The strategies whose quantities still need a price, by their names in the cell. */
    Map<String, IncludedStrategy> unsized() {
        return Collections.unmodifiableMap(unsized);
    }

    /** Returns all its parameters. */
    Map<String, String> setSizes(String name, Map<String, String> sizes) {
        final IncludedStrategy listed = Objects.requireNonNull(unsized.remove(name));
        final Map<String, String> parameters = new TreeMap<>(listed.parameters());
        parameters.putAll(sizes);
        entry(name).putAll(Map.of(PARAMETERS, parameters, STAKE, stakes(listed)));
        return parameters;
    }

    private Map<String, Object> entry(String name) {
        return Objects.requireNonNull(entries.get(name));
    }

    Stream<Map<String, ?>> entries() {
        return entries.values().stream().map(Map::copyOf);
    }
}
