package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.venue.Coin;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.history.pairs.PairRule;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An included strategy in {@code trading.strategies}. The cell gets one copy for each coin if it has two legs, and otherwise for each
 * instrument.
 *
 * @param stake the value of one copy's position on each leg, in the quote asset; null if the parameters have all sizes
 */
public record IncludedStrategy(
        String name,
        List<String> exchanges,
        IncludedKind kind,
        List<String> symbols,
        @Nullable BigDecimal stake,
        Map<String, String> parameters)
        implements ListedStrategy {
    /** @param name in the cell; it does not depend on the other copies */
    record Copy(String name, List<Pair> legs) {}

    static IncludedStrategy read(String name, Config entry, Map<String, String> parameters) {
        final String place = "trading.strategies." + name;
        final IncludedKind kind = IncludedKind.find(entry.getString("kind"))
                .orElseThrow(() -> new IllegalArgumentException(place + ".kind must be one of " + IncludedKind.labels()
                        + ", but is \"" + entry.getString("kind") + "\". For your own strategy, add its jar"));
        final Unit money = Unit.money("");
        final BigDecimal stake = entry.hasPath("stake")
                ? new BigDecimal(
                        money.number(money.parse(place + ".stake", entry.getString("stake"), 1, Long.MAX_VALUE)))
                : null;
        return new IncludedStrategy(name, List.of(), kind, entry.getStringList("pairs"), stake, parameters);
    }

    @Override
    public @Nullable PairRule pairList() {
        return null;
    }

    @Override
    public boolean hasCapital() {
        return false;
    }

    @Override
    public IncludedStrategy at(List<String> others) {
        return new IncludedStrategy(name, others, kind, symbols, stake, parameters);
    }

    @Override
    public List<Pair> pairs(String quote) {
        return copies(quote).stream().flatMap(copy -> copy.legs().stream()).toList();
    }

    /** The entries of {@link IncludedKind#sizes} that no parameter overrides. The cell ignores the case of a parameter's name. */
    Map<String, Integer> derivedSizes() {
        final Map<String, Integer> sizes = new TreeMap<>(kind.sizes());
        sizes.keySet().removeIf(size -> parameters.keySet().stream().anyMatch(size::equalsIgnoreCase));
        return sizes;
    }

    /** One number would mean another value for each coin and contract size. */
    void requireSizes(String quote) {
        if (stake == null && !derivedSizes().isEmpty()) {
            throw new IllegalArgumentException(name + " has no size: set its stake in " + quote + ", or the parameters "
                    + derivedSizes().keySet());
        } else if (copies(quote).size() > 1 && !derivedSizes().equals(kind.sizes())) {
            throw new IllegalArgumentException(name + " trades " + pairs(quote) + ", so no single quantity fits "
                    + new TreeSet<>(kind.sizes().keySet())
                    + ": use stake instead, or list the strategy once for each pair");
        }
    }

    List<Copy> copies(String quote) {
        final Stream<Pair> named =
                requireSymbols().stream().map(each -> Pair.parse(each, quote)).distinct();
        if (kind.hasTwoLegs()) {
            return named
                    .collect(Collectors.groupingBy(
                            pair -> Coin.of(pair.base()).name(), LinkedHashMap::new, Collectors.toList()))
                    .entrySet()
                    .stream()
                    .map(coin -> copy(coin.getKey(), legs(coin.getValue())))
                    .toList();
        }
        return named.flatMap(pair -> pair.atEach(exchanges).stream())
                .distinct()
                .map(pair ->
                        copy(pair.base() + "-" + pair.exchange() + (pair.isPerpetual() ? "-perp" : ""), List.of(pair)))
                .toList();
    }

    /** The longest name with which the names of all copies fit. */
    public int maxNameLength(String quote) {
        final int longest = copies(quote).stream()
                .mapToInt(copy -> copy.name().length())
                .max()
                .orElseThrow();
        return StrategyDefinedEncoder.nameLength() - (longest - name.length());
    }

    private Copy copy(String suffix, List<Pair> legs) {
        final String full = name + "-" + suffix.toLowerCase(Locale.ROOT);
        if (full.length() > StrategyDefinedEncoder.nameLength()) {
            throw new IllegalArgumentException("the name " + full + " must have at most "
                    + StrategyDefinedEncoder.nameLength() + " characters: shorten " + name + " in trading.strategies");
        }
        return new Copy(full, legs);
    }

    /** @param named the pairs of one coin */
    private List<Pair> legs(List<Pair> named) {
        final List<Pair> legs = named.stream()
                .flatMap(pair -> pair.atEach(exchanges).stream())
                .distinct()
                .sorted(Comparator.comparing(Pair::isPerpetual))
                .toList();
        final boolean hasSpot = kind == IncludedKind.SPOT_PERP;
        if (hasSpot && named.size() == 1 && legs.size() <= 2) {
            return List.of(legs.getFirst().asPerpetual(false), legs.getLast().asPerpetual(true));
        } else if (legs.stream().map(Pair::isPerpetual).toList().equals(List.of(!hasSpot, true))) {
            return legs;
        }
        final List<Pair> example =
                new Pair("", legs.getFirst().base(), legs.getFirst().quote(), true).atEach(VenueRegistry.names());
        throw new IllegalArgumentException(
                kind.label() + " needs " + (hasSpot ? "one spot pair and one perpetual" : "two perpetuals")
                        + " of each coin, but has " + legs + ". Give it two exchanges, or name both legs, as in "
                        + example.getFirst().asPerpetual(!hasSpot) + "," + example.get(1));
    }
}
