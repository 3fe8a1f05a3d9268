package io.lockstep.edge.api;

import io.lockstep.codecs.ShardName;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.model.Fill;
import io.lockstep.edge.model.Order;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.TradeRecord;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.wire.Names;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Selects orders, fills or trades by the query parameters of a request. A null component matches everything. */
record HistoryFilter(
        @Nullable String shard,
        @Nullable String strategy,
        @Nullable String side,
        Instant from,
        Instant to) {
    static QueryParameter[] parameters() {
        return new QueryParameter[] {
            new QueryParameter("shard", String.class, "A shard's name or number"),
            new QueryParameter("strategy", String.class, "A strategy's name, or \"by hand\""),
            new QueryParameter("side", Side.class, "Only this side"),
            new QueryParameter("from", Instant.class, "Start time, inclusive"),
            new QueryParameter("to", Instant.class, "End time, exclusive")
        };
    }

    static HistoryFilter of(Call call, Replica replica) {
        final String shard = call.parameter("shard");
        final String side = call.parameter("side");
        if (side != null && !List.of("BUY", "SELL").contains(side.toUpperCase(Locale.ROOT))) {
            throw Problem.invalid("side", "must be BUY or SELL, but is \"" + side + '"', "Omit it to get both sides.");
        }
        return new HistoryFilter(
                shard == null ? null : replica.ask(host -> shardName(host.state(), shard)),
                call.parameter("strategy"),
                side,
                time(call, "from", Instant.MIN),
                time(call, "to", Instant.MAX));
    }

    private static String shardName(EngineState state, String nameOrNumber) {
        final Names names = new Names(state);
        if (nameOrNumber.matches("[0-9]{1,9}") && state.shards().find(Integer.parseInt(nameOrNumber)) != null) {
            return names.shard(Integer.parseInt(nameOrNumber));
        }
        final List<String> known = Section.all(state.shards()).stream()
                .map(each -> names.shard(each.shardId()))
                .distinct()
                .toList();
        final List<String> named = ShardName.select(nameOrNumber, known, name -> name);
        if (named.size() != 1) {
            throw Problem.invalid(
                    "shard",
                    "\"" + nameOrNumber + (named.isEmpty() ? "\" does not exist" : "\" is ambiguous"),
                    "Use one of " + (named.isEmpty() ? known : named) + ".");
        }
        return named.getFirst();
    }

    private static Instant time(Call call, String name, Instant absent) {
        final String text = call.parameter(name);
        try {
            // A URL decodes the plus of +01:00 as a space.
            return text == null
                    ? absent
                    : OffsetDateTime.parse(text.replace(' ', '+')).toInstant();
        } catch (DateTimeParseException e) {
            throw Problem.invalid(
                    name,
                    "must be a time with a zone, but is \"" + text + '"',
                    "Use ISO 8601, as in 2026-12-23T16:00:00Z.");
        }
    }

    boolean matches(Order order) {
        final Order.Details row = order.details();
        return matches(row.shard(), row.strategy(), row.side(), row.opened());
    }

    boolean matches(TradeRecord trade) {
        return matches(trade.shard(), trade.strategy(), trade.side(), trade.closed());
    }

    boolean matches(Fill fill) {
        return matches(fill.shard(), fill.strategy(), fill.side(), fill.time());
    }

    private boolean matches(String rowShard, String rowStrategy, Side rowSide, Instant time) {
        return (shard == null || shard.equals(rowShard))
                && (strategy == null || strategy.equalsIgnoreCase(rowStrategy))
                && (side == null || side.equalsIgnoreCase(rowSide.name()))
                && !time.isBefore(from)
                && time.isBefore(to);
    }
}
