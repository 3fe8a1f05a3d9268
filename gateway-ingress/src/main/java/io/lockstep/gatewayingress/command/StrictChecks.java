package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Unit;
import java.util.List;
import java.util.Set;

/** The checks of {@code deployment.strict} on the strategies in the section {@code cell}, before they are applied. */
final class StrictChecks {
    private static final Set<String> CARRY_KINDS = Set.of("spot-perp", "perp-perp");

    private StrictChecks() {}

    /** @throws IllegalArgumentException with the remedy */
    static void require(CellConfig cell) {
        for (final CellConfig.Strategy strategy : cell.strategies()) {
            if (CARRY_KINDS.contains(strategy.kind())
                    && !strategy.parameters().keySet().containsAll(List.of("firstFeePpm", "secondFeePpm"))) {
                throw new IllegalArgumentException(
                        strategy.name()
                                + " would assume that trading is free: set firstFeePpm and secondFeePpm to the taker fees in ppm, such as 500 for 0.05%. With a real account, account check prints them");
            }
            strategy.parameters().forEach((name, value) -> {
                if (Unit.of(name).warning(name, value).isPresent()) {
                    throw new IllegalArgumentException(
                            strategy.name() + ": " + name + " must have a unit, as in 500ms or 2s, but is " + value);
                }
            });
        }
    }
}
