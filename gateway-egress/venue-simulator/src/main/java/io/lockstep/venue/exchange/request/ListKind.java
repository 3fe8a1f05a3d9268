package io.lockstep.venue.exchange.request;

import io.lockstep.venue.exchange.common.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The request formats of spot order lists: each order's parameters have their own prefix. */
public enum ListKind {
    OCO("OCO", "above below"),
    OTO("OTO", "working pending"),
    OTOCO("OTO", "working pendingAbove pendingBelow"),
    /** The old way to ask for an OCO. */
    OLD_OCO("OCO", "stop limit");

    private static final List<String> OF_EACH = List.of(
            "type",
            "side",
            "quantity",
            "price",
            "stopPrice",
            "trailingDelta",
            "timeInForce",
            "icebergQty",
            "strategyId",
            "strategyType",
            "pegPriceType",
            "pegOffsetType",
            "pegOffsetValue");
    private static final List<String> OF_ALL = List.of("symbol", "selfTradePreventionMode", "timestamp", "recvWindow");
    private static final String OLD = "quantity side price stopPrice stopLimitPrice stopLimitTimeInForce trailingDelta"
            + " stopClientOrderId limitClientOrderId stopIcebergQty limitIcebergQty stopStrategyId limitStrategyId"
            + " stopStrategyType limitStrategyType";

    private final String contingency;
    private final String prefixes;

    ListKind(String contingency, String prefixes) {
        this.contingency = contingency;
        this.prefixes = prefixes;
    }

    public String contingency() {
        return contingency;
    }

    public int size() {
        return prefixes().size();
    }

    private List<String> prefixes() {
        return List.of(prefixes.split(" "));
    }

    /** The names of the parameters that it may have, with spaces between. */
    public String parameters() {
        final StringJoiner names = new StringJoiner(" ");
        names.add("symbol listClientOrderId newOrderRespType selfTradePreventionMode");
        if (this == OLD_OCO) {
            return names.add(OLD).toString();
        }
        names.add(this == OCO ? "side quantity" : this == OTOCO ? "pendingSide pendingQuantity" : "");
        for (final String prefix : prefixes()) {
            names.add(prefix + "ClientOrderId");
            OF_EACH.forEach(name -> names.add(prefixed(prefix, name)));
        }
        return names.toString();
    }

    /** What each order would say by itself. */
    public List<Parameters> orders(Parameters request) throws Refusal {
        final List<Parameters> orders = new ArrayList<>();
        for (final String prefix : prefixes()) {
            final Parameters order = new Parameters();
            for (final String name : OF_ALL) {
                order.copy(request, name, name);
            }
            order.copy(request, prefix + "ClientOrderId", "newClientOrderId");
            if (this == OLD_OCO) {
                copyOld(request, order, prefix.equals("stop"));
            } else {
                copy(request, order, prefix);
            }
            orders.add(order);
        }
        return orders;
    }

    private void copy(Parameters request, Parameters order, String prefix) throws Refusal {
        for (final String name : OF_EACH) {
            order.copy(request, prefixed(prefix, name), name);
        }
        if (this == OCO) {
            order.copy(request, "side", "side");
            order.copy(request, "quantity", "quantity");
        } else if (this == OTOCO && !prefix.equals("working")) {
            order.copy(request, "pendingSide", "side");
            order.copy(request, "pendingQuantity", "quantity");
        }
    }

    private static void copyOld(Parameters request, Parameters order, boolean isStop) throws Refusal {
        order.copy(request, "side", "side");
        order.copy(request, "quantity", "quantity");
        final String prefix = isStop ? "stop" : "limit";
        for (final String name : new String[] {"icebergQty", "strategyId", "strategyType"}) {
            order.copy(request, prefixed(prefix, name), name);
        }
        if (!isStop) {
            order.put("type", "LIMIT_MAKER");
            order.copy(request, "price", "price");
            return;
        }
        order.put("type", request.find("stopLimitPrice") == null ? "STOP_LOSS" : "STOP_LOSS_LIMIT");
        order.copy(request, "stopPrice", "stopPrice");
        order.copy(request, "trailingDelta", "trailingDelta");
        order.copy(request, "stopLimitPrice", "price");
        order.copy(request, "stopLimitTimeInForce", "timeInForce");
    }

    private static String prefixed(String prefix, String name) {
        return prefix + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
