package io.lockstep.cell.deploy.status;

import io.lockstep.codecs.DisplayNames;
import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Whether a cell can trade. A gateway's own readiness does not show this, because a standby is ready too. */
final class TradingState {
    static final String NO_ACCOUNTS = "the cell has no shards yet; lockstep apply creates them";
    static final String NO_STATUS = "the leader did not return its status, so the state of trading is unknown";

    private final @Nullable TradingStatus status;

    /** For each account of the cell, its state at every gateway that is configured for it. */
    private final Map<Integer, Map<String, GatewayStatus.Account>> accounts = new TreeMap<>();

    /** @param status the leader's; null if it did not return one */
    TradingState(@Nullable TradingStatus status, List<CellStatus.Row> processes) {
        this.status = status;
        list(TradingStatus::accounts).forEach(id -> accounts.put(id, new LinkedHashMap<>()));
        for (final CellStatus.Row row : processes) {
            if (row.kind().equals(ProcessKind.GATEWAY.label()) && row.status() != null) {
                StatusJson.read(row.status().toString(), GatewayStatus.class).map(GatewayStatus::accounts).stream()
                        .flatMap(List::stream)
                        .forEach(account -> Optional.ofNullable(accounts.get(account.id()))
                                .ifPresent(gateways -> gateways.put(row.label(), account)));
            }
        }
    }

    DisplayNames names() {
        return status == null ? DisplayNames.NONE : status.displayNames();
    }

    /** Empty without a status. */
    <T> List<T> list(Function<TradingStatus, List<T>> part) {
        return status == null ? List.of() : part.apply(status);
    }

    /** Empty if every account that has a gateway is traded, and the engine has market data. */
    List<String> obstacles() {
        if (status == null) {
            return List.of(NO_STATUS);
        }
        if (accounts.isEmpty()) {
            return List.of(NO_ACCOUNTS);
        }
        final List<String> obstacles = new ArrayList<>();
        if (accounts.values().stream().allMatch(Map::isEmpty)) {
            obstacles.add("no running gateway is configured for any of the accounts " + accounts.keySet());
        }
        accounts.forEach((id, gateways) -> {
            if (isBlocked(gateways)) {
                obstacles.add("no gateway trades account " + id + ": "
                        + gateways.entrySet().stream()
                                .map(gateway -> gateway.getKey() + " "
                                        + cause(gateway.getValue()).orElseThrow())
                                .collect(Collectors.joining("; ")));
            }
        });
        if (status.markets().stream().noneMatch(TradingStatus.Market::synced)) {
            obstacles.add("no order book is in sync; check the feeds");
        }
        return obstacles;
    }

    /** Empty until a gateway has recorded it. */
    Optional<VenueEnvironment> environment() {
        return Optional.ofNullable(status)
                .map(TradingStatus::environment)
                .filter(each -> each != VenueEnvironment.UNKNOWN);
    }

    Headline headline(VenueEnvironment environment) {
        return status == null
                ? Headline.unknown(environment, NO_STATUS)
                : status.headline(
                        environment,
                        accounts.entrySet().stream()
                                .filter(each -> isBlocked(each.getValue()))
                                .map(Map.Entry::getKey)
                                .collect(Collectors.toSet()));
    }

    private static boolean isBlocked(Map<String, GatewayStatus.Account> gateways) {
        return !gateways.isEmpty()
                && gateways.values().stream().allMatch(account -> cause(account).isPresent());
    }

    /** Why a gateway sends no orders for an account; empty if it does. */
    private static Optional<String> cause(GatewayStatus.Account account) {
        if (!account.venue().up()) {
            return Optional.of("is not connected to the venue"
                    + (account.venue().condition().isEmpty()
                            ? ""
                            : " (" + account.venue().condition() + ")"));
        }
        if (account.epoch() == 0) {
            return Optional.of("does not hold the lease");
        }
        if (!account.killFiles().isEmpty()) {
            return Optional.of(
                    "is stopped by the kill file " + account.killFiles().getFirst());
        }
        if (account.gateClosed()) {
            return Optional.of("is blocked by its pre-trade check");
        }
        if (!account.problem().isEmpty()) {
            return Optional.of("reports that " + account.problem());
        }
        return account.trading() ? Optional.empty() : Optional.of("is reconciling with the venue");
    }

    /** Halts, and single accounts or instruments that are out of use. A retired one must not make the cell unready forever. */
    List<String> restrictions(Predicate<String> isRemoved) {
        final List<String> all = new ArrayList<>();
        list(TradingStatus::restrictions).forEach(each -> all.add(each.text()));
        accounts.forEach((id, gateways) -> {
            if (gateways.isEmpty()) {
                all.add("account " + id + " has no running gateway");
            }
        });
        list(TradingStatus::markets).stream()
                .filter(market -> !market.synced())
                .filter(market -> hasPosition(market) || !isRemoved.test(market.instrument()))
                .forEach(market -> all.add("the order book of " + market.instrument() + " is not in sync"));
        return all;
    }

    private boolean hasPosition(TradingStatus.Market market) {
        return list(TradingStatus::positions).stream()
                .anyMatch(each -> each.shard().startsWith(market.instrument()));
    }
}
