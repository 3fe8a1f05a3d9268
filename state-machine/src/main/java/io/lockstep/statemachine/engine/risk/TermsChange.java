package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.market.MarginBrackets;

/** A change that can loosen limits indirectly, such as by the terms that measure them. Its approver sees a list of numbers. */
public sealed interface TermsChange extends PendingChange.Wanted {
    /** The encoding in snapshots and responses. */
    long[] values();

    @Override
    default Scope scope() {
        return this instanceof Brackets || this instanceof ReportingAsset ? Scope.TOTAL : Scope.SHARD;
    }

    @Override
    default int scopeId() {
        return 0;
    }

    /** The inverse of {@link #values}. */
    static TermsChange of(ChangeKind kind, int scopeId, long[] values) {
        return switch (kind) {
            case MARGIN -> new Margin(scopeId, MarginMode.values()[(int) values[0]], (int) values[1]);
            case LEVERAGE -> new Leverage(scopeId, MarginMode.values()[(int) values[0]], (int) values[1]);
            case RESUMPTION -> new Resumption(scopeId, values);
            case ADOPTION ->
                new Adoption(
                        scopeId, (int) values[0], values[1], values[2], values[3], (int) values[4], (int) values[5]);
            case REPORTING_ASSET -> new ReportingAsset((int) values[0]);
            case MARGIN_BRACKETS -> {
                final MarginBrackets brackets = new MarginBrackets();
                for (int i = 1; i < values.length; i += 3) {
                    brackets.add(values[i], values[i + 1], values[i + 2]);
                }
                yield new Brackets((int) values[0], brackets);
            }
            default -> throw new IllegalArgumentException(kind.name() + " is not a change of terms");
        };
    }

    /** A shard's margin mode and leverage. */
    record Margin(int scopeId, MarginMode mode, int leverage) implements TermsChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.MARGIN;
        }

        @Override
        public long[] values() {
            return new long[] {mode.ordinal(), leverage};
        }
    }

    /** @param brackets must not be changed afterwards */
    record Brackets(int instrumentId, MarginBrackets brackets) implements TermsChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.MARGIN_BRACKETS;
        }

        @Override
        public long[] values() {
            final long[] values = new long[1 + 3 * brackets.size()];
            values[0] = instrumentId;
            for (int tier = 0; tier < brackets.size(); tier++) {
                values[3 * tier + 1] = brackets.floorUnits(tier);
                values[3 * tier + 2] = brackets.maintenancePpm(tier);
                values[3 * tier + 3] = brackets.deductionUnits(tier);
            }
            return values;
        }
    }

    /** The asset in which exposures and losses are valued. */
    record ReportingAsset(int assetId) implements TermsChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.REPORTING_ASSET;
        }

        @Override
        public long[] values() {
            return new long[] {assetId};
        }
    }

    /** A shard's settings at the venue. A leverage of 0 withdraws the request. */
    record Leverage(int scopeId, MarginMode mode, int leverage) implements TermsChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.LEVERAGE;
        }

        @Override
        public long[] values() {
            return new long[] {mode.ordinal(), leverage};
        }
    }

    /** The exponents let an approver read the amounts. */
    record Adoption(
            int scopeId,
            int ownerId,
            long lots,
            long priceTicks,
            long stopTicks,
            int quantityExponent,
            int priceExponent)
            implements TermsChange {
        @Override
        public ChangeKind kind() {
            return ChangeKind.ADOPTION;
        }

        @Override
        public long[] values() {
            return new long[] {ownerId, lots, priceTicks, stopTicks, quantityExponent, priceExponent};
        }
    }

    /** @param values the scope's kind, then for each accepted wallet its asset's head and tail, and its difference */
    @SuppressWarnings("ArrayRecordComponent") // never modified
    record Resumption(int scopeId, long[] values) implements TermsChange {
        public static Resumption of(Scope scope, int scopeId, Slots<LedgerAccount> wallets, Assets assets) {
            final long[] values = new long[1 + 3 * wallets.end()];
            values[0] = scope.ordinal();
            for (int i = 0; i < wallets.end(); i++) {
                values[3 * i + 1] = assets.head(wallets.get(i).assetId());
                values[3 * i + 2] = assets.tail(wallets.get(i).assetId());
                values[3 * i + 3] = wallets.get(i).comparison().differenceUnits();
            }
            return new Resumption(scopeId, values);
        }

        @Override
        public ChangeKind kind() {
            return ChangeKind.RESUMPTION;
        }

        @Override
        public Scope scope() {
            return Scope.values()[(int) values[0]];
        }

        public int wallets() {
            return values.length / 3;
        }

        public long assetHead(int wallet) {
            return values[3 * wallet + 1];
        }

        public int assetTail(int wallet) {
            return (int) values[3 * wallet + 2];
        }

        public long differenceUnits(int wallet) {
            return values[3 * wallet + 3];
        }
    }
}
