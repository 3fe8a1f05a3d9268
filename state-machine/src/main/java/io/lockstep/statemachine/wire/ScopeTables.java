package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.SnapshotReader.latest;
import static io.lockstep.statemachine.wire.WireEnums.code;
import static io.lockstep.statemachine.wire.WireEnums.require;

import io.lockstep.codecs.snapshot.ChangeRowDecoder;
import io.lockstep.codecs.snapshot.ChangeRowEncoder;
import io.lockstep.codecs.snapshot.DayStartRowDecoder;
import io.lockstep.codecs.snapshot.DayStartRowEncoder;
import io.lockstep.codecs.snapshot.RateRowDecoder;
import io.lockstep.codecs.snapshot.RateRowEncoder;
import io.lockstep.codecs.snapshot.ScopeRowDecoder;
import io.lockstep.codecs.snapshot.ScopeRowEncoder;
import io.lockstep.codecs.snapshot.StateCauseRowDecoder;
import io.lockstep.codecs.snapshot.StateCauseRowEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.ChangeKind;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.Rate;
import io.lockstep.statemachine.engine.risk.RateWindow;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.risk.TradingState;
import org.jspecify.annotations.Nullable;

/** The tables of a snapshot that tell of risk: scopes with their limits and what they counted, and changes that wait. */
final class ScopeTables {
    private static final RiskLimit[] LIMITS = RiskLimit.values();

    /** Writes them. */
    static final class Writer {
        private final SnapshotRows rows;

        Writer(SnapshotRows rows) {
            this.rows = rows;
        }

        void write(EngineState state) {
            for (Scope kind : Scope.values()) {
                for (int id = 0; id < state.scopes().end(kind); id++) {
                    scope(state.scopes().find(kind, id));
                }
            }
            scope(state.scopes().find(Scope.STRATEGY, SyntheticOrder.NO_STRATEGY));
            for (int i = 0; i < state.changes().pending().end(); i++) {
                change(state.changes().pending().get(i));
            }
        }

        private void scope(@Nullable RiskScope scope) {
            if (scope == null) {
                return;
            }
            final ScopeRowEncoder row = rows.begin(new ScopeRowEncoder())
                    .scopeKind(io.lockstep.codecs.snapshot.Scope.get(code(scope.kind())))
                    .scopeId(scope.id())
                    .state(io.lockstep.codecs.snapshot.TradingState.get(code(scope.state())))
                    .day(scope.day())
                    .dayStartUnits(scope.dayStartUnits())
                    .peakUnits(scope.peakUnits());
            final int count = storedLimits(scope);
            final ScopeRowEncoder.LimitsEncoder limits = row.limitsCount(count);
            for (int i = 0; i < count; i++) {
                limits.next().value(scope.limits().of(LIMITS[i]));
            }
            rows.done(row);
            final StateCause cause = scope.cause();
            if (cause != null) {
                rows.done(rows.begin(new StateCauseRowEncoder()).cause(code(cause)));
            }
            if (scope.dayStartReviews() > 0) {
                final DayStartRowEncoder dayStart = rows.begin(new DayStartRowEncoder());
                rows.done(dayStart.gapUnits(scope.dayStartGapUnits()).reviews((short) scope.dayStartReviews()));
            }
            for (Rate rate : Rate.values()) {
                rate(rate, scope.window(rate));
            }
        }

        private void rate(Rate rate, RateWindow window) {
            for (int age = 0; age < window.size(); age += SnapshotRows.GROUP) {
                final int count = Math.min(SnapshotRows.GROUP, window.size() - age);
                final RateRowEncoder row =
                        rows.begin(new RateRowEncoder()).rate(io.lockstep.codecs.snapshot.Rate.get(code(rate)));
                final RateRowEncoder.TimesEncoder times = row.timesCount(count);
                for (int i = 0; i < count; i++) {
                    times.next().timeNs(window.timeNs(age + i));
                }
                rows.done(row);
            }
        }

        private void change(PendingChange change) {
            final PendingChange.Wanted wanted = change.wanted();
            if (wanted instanceof PendingChange.LedgerChange toLedger) {
                ReconciliationTables.writeChange(change, toLedger, rows);
                return;
            }
            final ChangeRowEncoder row = rows.begin(new ChangeRowEncoder())
                    .changeId(change.changeId())
                    .kind(io.lockstep.codecs.snapshot.ChangeKind.get(code(wanted.kind())))
                    .scopeKind(io.lockstep.codecs.snapshot.Scope.get(code(wanted.scope())))
                    .scopeId(wanted.scopeId())
                    .limitKind(io.lockstep.codecs.snapshot.RiskLimit.get(
                            code(wanted instanceof PendingChange.NewLimit to ? to.limit() : LIMITS[0])))
                    .person(change.person());
            final long[] numbers = switch (wanted) {
                case PendingChange.NewState to -> new long[] {to.state().ordinal()};
                case PendingChange.NewLimit to -> new long[] {to.value()};
                case PendingChange.NewShardLimits to -> to.values();
                case TermsChange to -> to.values();
                case PendingChange.Adjustment by -> new long[] {by.amountUnits(), by.assetId()};
                case PendingChange.LedgerChange _ ->
                    throw new IllegalStateException(
                            "internal error: this kind of change is stored in a separate snapshot row");
            };
            final ChangeRowEncoder.ValuesEncoder values = row.valuesCount(numbers.length);
            for (long number : numbers) {
                values.next().value(number);
            }
            rows.done(row);
        }
    }

    /** Reads them: what was counted belongs to the scope that came last. */
    static final class Reader {
        private final EngineState state;
        private @Nullable RiskScope scope;

        Reader(EngineState state) {
            this.state = state;
        }

        int scope(ScopeRowDecoder row) {
            final RiskScope current =
                    latest(state.scopes().find(require(Scope.values(), row.scopeKindRaw()), row.scopeId()));
            current.setState(require(TradingState.values(), row.stateRaw()));
            current.restoreProfit(row.day(), row.dayStartUnits(), row.peakUnits());
            final ScopeRowDecoder.LimitsDecoder limits = row.limits();
            for (int i = 0; limits.hasNext(); i++) {
                final long value = limits.next().value();
                if (!LIMITS[i].permits(value)) {
                    throw new CorruptSnapshotException("corrupt snapshot: " + LIMITS[i] + " cannot be " + value);
                }
                current.set(LIMITS[i], value);
            }
            scope = current;
            return row.encodedLength();
        }

        int cause(StateCauseRowDecoder row) {
            latest(scope).setCause(require(StateCause.values(), row.cause()));
            return row.encodedLength();
        }

        int dayStart(DayStartRowDecoder row) {
            latest(scope).setDayStartGap(row.gapUnits(), row.reviews());
            return row.encodedLength();
        }

        int rate(RateRowDecoder row) {
            final RateWindow window = latest(scope).window(require(Rate.values(), row.rateRaw()));
            final RateRowDecoder.TimesDecoder times = row.times();
            while (times.hasNext()) {
                window.restoreTime(times.next().timeNs());
            }
            return row.encodedLength();
        }

        int change(ChangeRowDecoder row) {
            final ChangeKind kind = require(ChangeKind.values(), row.kindRaw());
            final Scope scopeKind = require(Scope.values(), row.scopeKindRaw());
            final RiskLimit limit = require(RiskLimit.values(), row.limitKindRaw());
            final long changeId = row.changeId();
            final int scopeId = row.scopeId();
            final String person = row.person();
            final ChangeRowDecoder.ValuesDecoder group = row.values();
            final long[] values = new long[group.count()];
            for (int i = 0; group.hasNext(); i++) {
                values[i] = group.next().value();
            }
            final PendingChange.Wanted wanted = switch (kind) {
                case TRADING_STATE ->
                    new PendingChange.NewState(scopeKind, scopeId, TradingState.values()[(int) values[0]]);
                case RISK_LIMIT -> new PendingChange.NewLimit(scopeKind, scopeId, limit, values[0]);
                case SHARD_LIMITS -> new PendingChange.NewShardLimits(scopeId, values);
                case ADJUSTMENT -> new PendingChange.Adjustment(scopeId, (int) values[1], values[0]);
                case MARGIN, MARGIN_BRACKETS, REPORTING_ASSET, LEVERAGE, RESUMPTION, ADOPTION ->
                    TermsChange.of(kind, scopeId, values);
                case CORRECTION, TOLERANCE ->
                    throw new CorruptSnapshotException("corrupt snapshot: " + kind + " in a ChangeRow");
            };
            state.changes().pending().add(new PendingChange(changeId, person, wanted));
            return row.encodedLength();
        }
    }

    private ScopeTables() {}

    /** An older build cannot read a longer list than it knows. */
    private static int storedLimits(RiskScope scope) {
        for (int i = RiskLimit.BACKSTOP_OWNERS.ordinal(); i < LIMITS.length; i++) {
            if (scope.limits().has(LIMITS[i])) {
                return LIMITS.length;
            }
        }
        final boolean needsLevel8 =
                scope.limits().has(RiskLimit.CLOSE_ON_LOSS) || scope.limits().has(RiskLimit.BACKSTOP_PPM);
        return (needsLevel8 ? RiskLimit.BACKSTOP_OWNERS : RiskLimit.CLOSE_ON_LOSS).ordinal();
    }
}
