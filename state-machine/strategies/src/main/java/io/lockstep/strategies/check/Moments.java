package io.lockstep.strategies.check;

import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.strategy.Calculation;
import io.lockstep.statemachine.engine.strategy.Hedging;
import io.lockstep.statemachine.engine.strategy.Holding;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a strategy does at the wrong moment. A member that starts from a snapshot makes it anew, and gives it back what its
 * constructor declares. So nothing may be declared later, and the constructor may do nothing that depends on the time.
 */
final class Moments {
    private static final String CONTEXT = StrategyContext.class.getName();
    private static final String CONSTRUCTOR = "<init>";
    private static final Set<String> DECLARE = Set.of(
            "parameter",
            "calculation",
            "variable",
            "table",
            "ring",
            "window",
            "ema",
            "rsi",
            "atr",
            "bars",
            "quoteBars");
    private static final Set<String> ACT =
            Set.of("nowNs", "schedule", "buy", "sell", "submit", "replace", "cancel", "exited", "openOrder");

    /** Their numbers change all the time; to keep one of them itself is good. */
    private static final Set<String> CHANGING =
            Set.of(Book.class.getName(), DepthSide.class.getName(), Position.class.getName(), Holding.class.getName());

    private static final Set<String> CALLBACKS =
            Arrays.stream(Strategy.class.getMethods()).map(Method::getName).collect(Collectors.toSet());

    /** A method of the jar. */
    record Place(String className, String method, String parameters) {}

    /**
     * Something that a method calls.
     *
     * @param isLater for a lambda, which the method only makes
     */
    record Call(String owner, String name, String parameters, boolean givesNumber, int line, boolean isLater) {}

    private final JarCheck jar;
    private final Map<Place, List<Call>> calls = new HashMap<>();

    Moments(JarCheck jar) {
        this.jar = jar;
    }

    void add(Place in, Call call) {
        calls.computeIfAbsent(in, _ -> new ArrayList<>()).add(call);
    }

    /** To be asked when all calls are known. */
    void check(String className) {
        if (!jar.isA(className, Strategy.class.getName())) {
            return;
        }
        final Set<Place> early = new HashSet<>();
        final Set<Place> late = new HashSet<>();
        for (final Place place : List.copyOf(calls.keySet())) {
            if (place.className.equals(className) && place.method.equals(CONSTRUCTOR)) {
                follow(place, true, early);
            } else if (place.className.equals(className) && CALLBACKS.contains(place.method)) {
                follow(place, false, late);
            }
        }
    }

    private void follow(Place place, boolean isEarly, Set<Place> visited) {
        if (!visited.add(place)) {
            return;
        }
        for (final Call call : calls.getOrDefault(place, List.of())) {
            if (isEarly && call.isLater) {
                continue;
            }
            final String owner = jar.declaring(call.owner, call.name + call.parameters);
            if (jar.has(owner)) {
                follow(new Place(owner, call.name, call.parameters), isEarly, visited);
            } else if (isEarly && isOfItsTime(owner, call)) {
                add(place, call, "the constructor runs again whenever a member restarts. Do it in onStart or later");
            } else if (!isEarly && owner.equals(CONTEXT) && DECLARE.contains(call.name)) {
                add(place, call, "a member that restarts from a snapshot would lack it. Declare it in the constructor");
            }
        }
    }

    private static boolean isOfItsTime(String owner, Call call) {
        if (owner.equals(Hedging.class.getName())
                || (owner.equals(Calculation.class.getName()) && call.name.equals("request"))) {
            return true;
        }
        return owner.equals(CONTEXT) ? ACT.contains(call.name) : CHANGING.contains(owner) && call.givesNumber;
    }

    private void add(Place place, Call call, String advice) {
        final String owner = call.owner.substring(call.owner.lastIndexOf('.') + 1);
        jar.add(new Finding(place.className, place.method, call.line, owner + "." + call.name + "()", advice));
    }
}
