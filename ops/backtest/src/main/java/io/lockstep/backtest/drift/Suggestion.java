package io.lockstep.backtest.drift;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.fork.Execution;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.venue.exchange.order.Fees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The backtest options that reproduce live execution. A value is null if live trading gives no evidence for it.
 *
 * @param pairedFills the number of taker fills from which the slippage is estimated
 */
public record Suggestion(
        @Nullable String latency,
        @Nullable String slippage,
        @Nullable String fees,
        int pairedFills) {
    /** With several exchanges, each value lists them: {@code EXCHANGE=VALUE;EXCHANGE=VALUE}. */
    static Suggestion of(Activity live, Attribution attribution, PerExchange<Fees> used) {
        final Map<String, Set<Integer>> shardIds = new TreeMap<>();
        live.account()
                .holdings()
                .forEach((id, holding) -> shardIds.computeIfAbsent(
                                VenueRegistry.exchange(holding.instrument().venue())
                                        .name(),
                                _ -> new HashSet<>())
                        .add(id));
        final Map<String, Suggestion> parts = new TreeMap<>();
        shardIds.forEach((exchange, ids) -> parts.put(exchange, ofShards(ids, live, attribution, used.at(exchange))));
        return new Suggestion(
                join(parts, Suggestion::latency),
                join(parts, Suggestion::slippage),
                join(parts, Suggestion::fees),
                parts.values().stream().mapToInt(Suggestion::pairedFills).sum());
    }

    private static @Nullable String join(Map<String, Suggestion> parts, Function<Suggestion, @Nullable String> value) {
        final String text = parts.entrySet().stream()
                .filter(each -> value.apply(each.getValue()) != null)
                .map(each -> (parts.size() > 1 ? each.getKey() + "=" : "") + value.apply(each.getValue()))
                .collect(Collectors.joining(";"));
        return text.isEmpty() ? null : text;
    }

    private static Suggestion ofShards(Set<Integer> shardIds, Activity live, Attribution attribution, Fees used) {
        final List<Pairing.Pair> pairs = attribution.items().stream()
                .filter(item -> item.cause() == Cause.SLIPPAGE)
                .map(Attribution.Item::pair)
                .filter(Pairing.Pair::isSimultaneous)
                .filter(pair -> shardIds.contains(pair.live().shardId()))
                .toList();
        final List<Pairing.Pair> takers = pairs.stream()
                .filter(pair -> pair.live().kind() == Execution.Kind.TAKER
                        && pair.simulated().kind() == Execution.Kind.TAKER)
                .toList();
        final List<Execution> executions = live.executions().stream()
                .filter(each -> shardIds.contains(each.shardId()))
                .toList();
        return new Suggestion(
                latency(live.roundTripsNs(shardIds), takers), slippage(takers, used), fees(executions), takers.size());
    }

    /** The order's latency includes the time that a bot takes to decide, which passes in no backtest. */
    private static @Nullable String latency(LongStream roundTripsNs, List<Pairing.Pair> takers) {
        final long oneWayNs = median(roundTripsNs) / 2;
        final long decisionNs = Math.max(
                0,
                median(takers.stream()
                        .mapToLong(
                                pair -> pair.live().sentNs() - pair.simulated().sentNs())));
        return oneWayNs <= 0 ? null : millis(decisionNs + oneWayNs) + "," + millis(oneWayNs);
    }

    private static long median(LongStream values) {
        final long[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }

    private static String millis(long ns) {
        return UnitWords.plain(Math.round(ns / 1e5), -1) + "ms";
    }

    private static @Nullable String slippage(List<Pairing.Pair> takers, Fees used) {
        final double notional = takers.stream()
                .mapToDouble(pair -> (double) pair.simulated().valueUnits()
                        * pair.units()
                        / pair.simulated().units())
                .sum();
        final long lostUnits =
                -takers.stream().mapToLong(Pairing.Pair::grossUnits).sum();
        return notional == 0
                ? null
                : basisPoints(
                        Math.clamp(lostUnits * 1e6 / notional + used.slippagePpm(), 0, (double) Fees.MAX_SLIPPAGE_PPM));
    }

    /** With only makers or only takers, one rate stands for both. */
    private static @Nullable String fees(List<Execution> executions) {
        final List<String> rates = new ArrayList<>();
        for (final Execution.Kind kind : List.of(Execution.Kind.MAKER, Execution.Kind.TAKER)) {
            final List<Execution> fills =
                    executions.stream().filter(each -> each.kind() == kind).toList();
            if (!fills.isEmpty()) {
                rates.add(basisPoints(1e6
                        * fills.stream().mapToLong(Execution::feeUnits).sum()
                        / fills.stream()
                                .mapToDouble(each -> Math.abs((double) each.valueUnits()))
                                .sum()));
            }
        }
        return rates.isEmpty() ? null : String.join(",", rates);
    }

    private static String basisPoints(double ppm) {
        return UnitWords.plain(Math.round(ppm), -2) + "bp";
    }

    /** The values as command-line options; empty if there is none. */
    @JsonProperty
    public String options() {
        return (option("latency", latency) + option("slippage", slippage) + option("fees", fees)).strip();
    }

    private static String option(String name, @Nullable String value) {
        final String prefix = " --" + name + "=";
        return value == null ? "" : prefix + value.replace(";", prefix);
    }
}
