package io.lockstep.venue.exchange.service;

import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects income records: the oldest from a start time, otherwise the latest. The result is in chronological order.
 *
 * @param symbol null for all
 * @param kind null for all
 * @param startMs -1 where the latest are wanted
 * @param skipped so many of those that are wanted come before: they are on earlier pages
 */
record IncomeQuery(
        @Nullable String symbol, PaperIncome.@Nullable Kind kind, long startMs, long endMs, int limit, long skipped) {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1_000;

    static IncomeQuery parse(Parameters parameters) throws Refusal {
        final int limit = Math.clamp(parameters.findNumber("limit", LIMIT), 1, LIMIT_MAX);
        return new IncomeQuery(
                parameters.find("symbol"),
                kind(parameters.find("incomeType")),
                parameters.findNumber("startTime", -1),
                parameters.findNumber("endTime", Long.MAX_VALUE),
                limit,
                (Math.clamp(parameters.findNumber("page", 1), 1, Integer.MAX_VALUE) - 1L) * limit);
    }

    private static PaperIncome.@Nullable Kind kind(@Nullable String name) throws Refusal {
        if (name == null) {
            return null;
        }
        for (final PaperIncome.Kind kind : PaperIncome.Kind.values()) {
            if (kind.name().equals(name)) {
                return kind;
            }
        }
        throw new Refusal(VenueError.illegal("incomeType", "^(REALIZED_PNL|COMMISSION|FUNDING_FEE|TRANSFER)$"));
    }

    List<PaperIncome> select(PaperAccount account) {
        final List<PaperIncome> all = account.incomes();
        final List<PaperIncome> selected = new ArrayList<>();
        final boolean isForward = startMs >= 0;
        long toSkip = skipped;
        for (int i = 0; i < all.size() && selected.size() < limit; i++) {
            final PaperIncome income = all.get(isForward ? i : all.size() - 1 - i);
            if (isWanted(income) && toSkip-- <= 0) {
                selected.add(income);
            }
        }
        if (!isForward) {
            Collections.reverse(selected);
        }
        return selected;
    }

    private boolean isWanted(PaperIncome income) {
        final long timeMs = VenueTime.toMs(income.timeNs());
        return timeMs >= startMs
                && timeMs <= endMs
                && (symbol == null || symbol.equals(income.symbol()))
                && (kind == null || kind == income.kind());
    }
}
