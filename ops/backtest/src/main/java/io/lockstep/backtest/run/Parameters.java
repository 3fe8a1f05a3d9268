package io.lockstep.backtest.run;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.result.Result;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The parameters of a cell's strategies, set by the names that people write. */
final class Parameters {
    private static final int PART_OF_CAPITAL = 100;
    private static final int MOST_ORDERS = 10;

    /** Without a minimum notional, a default quantity below this fraction of the capital is dust, such as one SHIB. */
    private static final int DUST_PARTS = 100_000;

    /** A strategy in the cell. */
    record Of(int id, String name, StrategyContext context) {}

    private final Cell cell;
    private final List<Of> strategies;
    private final Map<String, Map<String, Long>> stakeUnits;
    private final Set<Parameter> set = new HashSet<>();
    private final Set<String> warnings = new TreeSet<>();
    private final List<String> fitted = new ArrayList<>();

    /** @param stakeUnits as in {@link Plan.Deployed} */
    Parameters(Cell cell, List<Of> strategies, Map<String, Map<String, Long>> stakeUnits) {
        this.stakeUnits = stakeUnits;
        this.cell = cell;
        this.strategies = strategies;
    }

    List<Of> all() {
        return strategies;
    }

    /**
     * Sets one, of every strategy that has it.
     *
     * @param name with or without a strategy's name and a dot before it
     * @throws IOException where no strategy has it, or the value makes no sense, with what there is
     */
    void set(String name, String value) throws IOException {
        final int dot = name.lastIndexOf('.');
        boolean isFound = false;
        for (final Of strategy : strategies) {
            if (dot < 0 || strategy.name.equals(name.substring(0, dot))) {
                final Parameter parameter = find(strategy.context, name.substring(dot + 1));
                if (parameter != null) {
                    cell.commands().set(strategy.name, parameter.name(), value);
                    Unit.of(parameter.name()).warning(parameter.name(), value).ifPresent(warnings::add);
                    set.add(parameter);
                    isFound = true;
                }
            }
        }
        if (!isFound) {
            final Set<String> names = new TreeSet<>();
            strategies.forEach(
                    each -> all(each.context).forEach(parameter -> names.add(Unit.plainName(parameter.name()))));
            throw new IOException("unknown parameter " + name + "; the strategy has "
                    + (names.isEmpty() ? "none" : String.join(", ", names)));
        }
    }

    /** Warnings about durations that were set without a unit. */
    Set<String> warnings() {
        return warnings;
    }

    private static List<Parameter> all(StrategyContext context) {
        final List<Parameter> all = new ArrayList<>();
        for (int i = 0; i < context.parameters().end(); i++) {
            all.add(context.parameters().get(i));
        }
        return all;
    }

    /** With or without its unit, in any case: {@code halfspread} is {@code halfSpreadPpm}, if there is no other. */
    private static @Nullable Parameter find(StrategyContext context, String name) {
        final String wanted = name.toLowerCase(Locale.ROOT).replace("-", "");
        Parameter found = null;
        for (final Parameter parameter : all(context)) {
            final String known = Unit.plainName(parameter.name()).toLowerCase(Locale.ROOT);
            if (known.equals(wanted)) {
                return parameter;
            }
            if (known.matches("\\Q" + wanted + "\\E(lots|ppm|ppb|bp|ns|units)")) {
                found = parameter;
            }
        }
        return found;
    }

    /**
     * Converts a stake to quantities at the current price. Replaces a default quantity that is below the venue's minimum with about 1 % of the capital.
     *
     * @param capitalUnits in the settlement asset
     */
    void fit(Of strategy, long capitalUnits) throws IOException {
        final Instrument instrument = strategy.context.shard().instrument();
        final long priceTicks = strategy.context.shard().book().twiceMidTicks() / 2;
        for (final var stake : stakeUnits.getOrDefault(strategy.name, Map.of()).entrySet()) {
            final Parameter size = find(strategy.context, stake.getKey());
            if (size != null && set.add(size)) {
                set(strategy, size, lots(instrument, priceTicks, stake.getValue()), instrument);
            }
        }
        final Parameter quantity = find(strategy.context, "quantityLots");
        if (quantity == null
                || set.contains(quantity)
                || isUsable(instrument, priceTicks, quantity.get(), capitalUnits)) {
            return;
        }
        final long step = instrument.quantityStepLots();
        final long wanted = lots(instrument, priceTicks, capitalUnits / PART_OF_CAPITAL) / step * step;
        final long least = lots(instrument, priceTicks, instrument.minNotionalUnits() * 2) / step * step + step;
        final long lots = Math.max(Math.max(wanted, least), instrument.minQuantityLots());
        set(strategy, quantity, lots, instrument);
        final Parameter most = find(strategy.context, "maxPositionLots");
        if (most != null && !set.contains(most) && most.get() < lots * MOST_ORDERS) {
            set(strategy, most, lots * MOST_ORDERS, instrument);
        }
        fitted.add(UnitWords.of(quantity.name(), lots, instrument));
    }

    List<String> notes() {
        return fitted.isEmpty()
                ? List.of()
                : List.of("the default quantityLots is too small to trade, so about 1 % of the capital is used: "
                        + String.join(", ", fitted));
    }

    private static boolean isUsable(Instrument instrument, long priceTicks, long lots, long capitalUnits) {
        final long minUnits =
                instrument.minNotionalUnits() > 0 ? instrument.minNotionalUnits() : capitalUnits / DUST_PARTS;
        return lots >= instrument.minQuantityLots() && instrument.notionalUnits(priceTicks, lots) >= minUnits;
    }

    private static long lots(Instrument instrument, long priceTicks, long units) {
        final long ofStep = Math.max(1, instrument.notionalUnits(priceTicks, instrument.quantityStepLots()));
        return units / ofStep * instrument.quantityStepLots();
    }

    private void set(Of strategy, Parameter parameter, long lots, Instrument instrument) throws IOException {
        cell.commands().set(strategy.name, parameter.name(), Decimals.text(lots, instrument.quantityExponent()));
    }

    /** As they are now. */
    List<Result.Setting> now() {
        final List<Result.Setting> settings = new ArrayList<>();
        for (final Of strategy : strategies) {
            final Instrument instrument = strategy.context.shard().instrument();
            for (final Parameter parameter : all(strategy.context)) {
                settings.add(new Result.Setting(
                        strategy.name,
                        Unit.plainName(parameter.name()),
                        UnitWords.of(parameter.name(), parameter.get(), instrument)));
            }
        }
        return settings;
    }
}
