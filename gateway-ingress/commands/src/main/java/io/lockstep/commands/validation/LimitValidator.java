package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.FundsMovedEncoder;
import io.lockstep.codecs.log.ReportingAssetSetEncoder;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.MoveFunds;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetReportingAsset;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates the commands that set risk limits, and the asset that measures them. */
final class LimitValidator {
    /** A shard must have these, and the engine accepts them only together. */
    private static final Set<RiskLimit> MANDATORY = EnumSet.range(RiskLimit.MAX_ORDER_LOTS, RiskLimit.PLACE_WITHIN_NS);

    private static final Set<RiskLimit> IN_REPORTING_ASSET = EnumSet.of(
            RiskLimit.GROSS_EXPOSURE_UNITS,
            RiskLimit.NET_EXPOSURE_UNITS,
            RiskLimit.DAILY_LOSS_UNITS,
            RiskLimit.DRAWDOWN_UNITS,
            RiskLimit.FUNDS_UNITS);

    private final CellQueries cell;
    private final Arguments arguments;

    LimitValidator(CellQueries cell, Arguments arguments) {
        this.cell = cell;
        this.arguments = arguments;
    }

    ValidCommand limit(SetLimit set) {
        final Target target = arguments.target(set, cell);
        final RiskLimit limit = set.limit();
        final String subject = limit + " of " + target.name();
        final boolean isMandatory = target.scope() == Scope.SHARD && MANDATORY.contains(limit);
        if (!isMandatory
                && MANDATORY.contains(limit)
                && limit != RiskLimit.ORDERS_PER_WINDOW
                && limit != RiskLimit.WINDOW_NS) {
            throw InvalidCommandException.rejected(
                    RejectReason.INVALID_VALUE, limit + " applies only to a shard", "Name a shard.");
        } else if (set.remove()) {
            arguments.exclude("value", set.value(), "remove", true);
            if (isMandatory) {
                throw InvalidCommandException.rejected(
                        RejectReason.INVALID_VALUE,
                        "every shard must have " + limit,
                        "Set a looser value instead of removing it.");
            }
            return ValidCommand.of(
                    encodeLimit(target, limit, RiskLimit.NONE),
                    "removal of " + subject,
                    target.name() + ": " + limit + " is none");
        }
        final Unit unit = unit(limit, target);
        final long value = value("value", arguments.require("value", set.value(), "setting a limit"), limit, unit);
        final LogInput input = isMandatory ? withOtherLimits(target, limit, value) : encodeLimit(target, limit, value);
        return ValidCommand.of(input, subject, target.name() + ": " + limit + " is " + text(value, unit))
                .withValue(unit.format(value));
    }

    private LogInput withOtherLimits(Target shard, RiskLimit changed, long value) {
        final Map<RiskLimit, Long> limits = new HashMap<>(cell.limits(shard));
        if (!limits.keySet().containsAll(MANDATORY)) {
            throw InvalidCommandException.rejected(
                    RejectReason.INVALID_VALUE,
                    shard.name() + " has no limits yet, so " + changed + " cannot be set alone",
                    "Set all eight limits of the shard together first.");
        }
        limits.put(changed, value);
        return encodeShardLimits(shard, limits);
    }

    ValidCommand shardLimits(SetShardLimits set) {
        final Target shard = Target.of(cell.directory().shard(set.shard()));
        return ValidCommand.of(
                encodeShardLimits(shard, limits(shard, set)),
                "change of the limits of " + shard.name(),
                shard.name() + ": limits are set");
    }

    List<String> changes(SetShardLimits set) {
        final Target shard = Target.of(cell.directory().shard(set.shard()));
        return changes(shard, limits(shard, set));
    }

    List<String> changes(SetLimit set) {
        final Target target = arguments.target(set, cell);
        final String text = arguments.require("value", set.value(), "setting a limit");
        return changes(target, Map.of(set.limit(), value("value", text, set.limit(), unit(set.limit(), target))));
    }

    private List<String> changes(Target target, Map<RiskLimit, Long> limits) {
        final Map<RiskLimit, Long> current = cell.limits(target);
        final List<String> changes = new ArrayList<>();
        limits.forEach((limit, wanted) -> {
            final Long value = current.get(limit);
            if (!wanted.equals(value)) {
                final Unit unit = unit(limit, target);
                changes.add(target.name() + ": " + limit + " " + (value == null ? "none" : text(value, unit)) + " → "
                        + text(wanted, unit));
            }
        });
        return changes;
    }

    private static String text(long value, Unit unit) {
        return value == RiskLimit.MOST ? SetShardLimits.UNLIMITED : unit.format(value);
    }

    private Map<RiskLimit, Long> limits(Target shard, SetShardLimits set) {
        final Map<RiskLimit, Long> limits = new EnumMap<>(RiskLimit.class);
        put(limits, shard, RiskLimit.MAX_ORDER_LOTS, "maxOrder", set.maxOrder());
        put(limits, shard, RiskLimit.MAX_ORDER_NOTIONAL_UNITS, "maxOrderNotional", set.maxOrderNotional());
        put(limits, shard, RiskLimit.PRICE_COLLAR_PPM, "priceCollar", set.priceCollar());
        put(limits, shard, RiskLimit.MAX_POSITION_LOTS, "maxPosition", set.maxPosition());
        put(limits, shard, RiskLimit.ORDERS_PER_WINDOW, "maxOrders", set.maxOrders());
        put(limits, shard, RiskLimit.WINDOW_NS, "window", set.window());
        put(limits, shard, RiskLimit.STALE_AFTER_NS, "staleAfter", set.staleAfter());
        put(limits, shard, RiskLimit.PLACE_WITHIN_NS, "placeWithin", set.placeWithin());
        return limits;
    }

    private void put(Map<RiskLimit, Long> limits, Target shard, RiskLimit limit, String field, String text) {
        limits.put(limit, value(field, text, limit, unit(limit, shard)));
    }

    private long value(String field, String text, RiskLimit limit, Unit unit) {
        if (text.equals(SetShardLimits.UNLIMITED)
                && (limit == RiskLimit.MAX_ORDER_LOTS || limit == RiskLimit.MAX_POSITION_LOTS)) {
            return RiskLimit.MOST;
        }
        final long value = arguments.setting(field, limit.name(), text, unit, 0, Long.MAX_VALUE);
        if (limit == RiskLimit.BACKSTOP_PPM && !limit.permits(value)) {
            throw arguments.invalid(
                    field,
                    "must be above 0% and at most 50%, but is " + unit.format(value),
                    "To turn backstops off, remove the limit.");
        } else if (!limit.permits(value) && (limit.isPermission() || limit == RiskLimit.CLOSE_ON_LOSS)) {
            throw arguments.invalid(field, "must be 0 or 1 for " + limit + ", but is " + value, "Use 1 to turn it on.");
        } else if (!limit.permits(value)) {
            throw arguments.invalid(
                    field,
                    "is too large for " + limit + ": " + unit.format(value),
                    "Counts per window can be at most 10000. To lift a limit, remove it.");
        }
        return value;
    }

    private Unit unit(RiskLimit limit, Target target) {
        if (IN_REPORTING_ASSET.contains(limit)) {
            return Unit.money(cell.hasDirectory() ? measuringAsset(target) : "");
        } else if (target.scope() != Scope.SHARD || limit == RiskLimit.DIFFERENCE_UNITS) {
            return Unit.of(limit.name());
        }
        final Directory.Shard shard = cell.directory().shard(target.id());
        return Unit.of(limit.name(), shard.quantities(), shard.prices().symbol());
    }

    /** The asset that measures a scope's limits on amounts; empty if its shards settle in several and none is the reporting asset. */
    private String measuringAsset(Target target) {
        return cell.reportingAsset().orElseGet(() -> {
            final List<String> assets = cell.directory().shardsOf(target).stream()
                    .map(Directory.Shard::settleAsset)
                    .distinct()
                    .toList();
            return assets.size() == 1 ? assets.getFirst() : "";
        });
    }

    ValidCommand moveFunds(MoveFunds move) {
        final Target from = fundsScope(move.between(), "from", move.from());
        final Target to = fundsScope(move.between(), "to", move.to());
        final Unit unit = Unit.money(measuringAsset(from));
        if (from.equals(to)) {
            throw arguments.invalid(
                    "to",
                    "must differ from " + arguments.label("from") + ", but both are " + to.name(),
                    "Name another scope.");
        } else if (!unit.symbol().equals(measuringAsset(to))) {
            throw InvalidCommandException.rejected(
                    RejectReason.MIXED_ASSETS,
                    from.name() + " and " + to.name() + " settle in different assets",
                    "Set FUNDS_UNITS of each, or set a reporting asset first.");
        }
        final long units = arguments.parse("amount", move.amount(), unit, 1, Long.MAX_VALUE);
        final long available = funds(from);
        final long received = funds(to) + units;
        if (units > available) {
            throw arguments.invalid(
                    "amount",
                    "must be at most the " + unit.format(available) + " allocated to " + from.name() + ", but is "
                            + unit.format(units),
                    "Move less, or raise FUNDS_UNITS.");
        }
        return ValidCommand.of(
                        encodeMoveFunds(from, to, units),
                        "moving funds from " + from.name() + " to " + to.name(),
                        "moved " + unit.format(units) + ": " + from.name() + " has " + unit.format(available - units)
                                + ", " + to.name() + " has " + unit.format(received))
                .withValue(unit.format(units));
    }

    private Target fundsScope(MoveFunds.ScopeKind kind, String field, String name) {
        return switch (kind) {
            case STRATEGY -> Target.of(cell.directory().strategy(name));
            case ACCOUNT -> Target.account(arguments.id(field, name));
            case SHARD -> Target.of(cell.directory().shard(name));
        };
    }

    private long funds(Target target) {
        final Long units = cell.limits(target).get(RiskLimit.FUNDS_UNITS);
        if (units == null) {
            throw InvalidCommandException.rejected(
                    RejectReason.INVALID_VALUE,
                    target.name() + " has no allocated funds",
                    "Set its limit FUNDS_UNITS first.");
        }
        return units;
    }

    ValidCommand reportingAsset(SetReportingAsset set) {
        final Directory directory = cell.directory();
        if (directory.level() < CellQueries.STATUS_LEVEL) {
            throw Arguments.needsLevel("a reporting asset", CellQueries.STATUS_LEVEL, directory);
        }
        final List<String> assets = directory.shards().stream()
                .map(Directory.Shard::settleAsset)
                .distinct()
                .toList();
        final String asset = assets.stream()
                .filter(set.asset()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> arguments.invalid(
                        "asset",
                        "must be the settlement asset of a shard, but is \"" + set.asset() + '"',
                        "Use one of " + assets + "."));
        scopes(directory).forEach(scope -> checkKeepsMeaning(scope, asset));
        assets.stream()
                .filter(other -> !other.equals(asset) && !isPriced(directory, other, asset))
                .forEach(other -> arguments.warn(
                        "no shard trades " + other + " for " + asset + ". Unless another instrument does, shards"
                                + " that settle in " + other + " cannot have limits on exposure, funds or loss."));
        return ValidCommand.of(
                        encodeReportingAsset(asset), "reporting asset " + asset, "the reporting asset is " + asset)
                .withValue(asset);
    }

    private static boolean isPriced(Directory directory, String asset, String inAsset) {
        return directory.shards().stream()
                .anyMatch(shard ->
                        shard.baseAsset().equals(asset) && shard.settleAsset().equals(inAsset));
    }

    private static Stream<Target> scopes(Directory directory) {
        return Stream.of(
                        Stream.of(Target.EVERYTHING),
                        directory.shards().stream()
                                .map(Directory.Shard::accountId)
                                .distinct()
                                .map(Target::account),
                        directory.strategies().stream().map(Target::of),
                        directory.shards().stream().map(Target::of))
                .flatMap(Function.identity());
    }

    /** The engine keeps the numbers of limits, so a loss limit of 500 USDT would become 500 BTC without any approval. */
    private void checkKeepsMeaning(Target scope, String newAsset) {
        for (final RiskLimit limit : cell.limits(scope).keySet()) {
            if (IN_REPORTING_ASSET.contains(limit) && !measuringAsset(scope).equals(newAsset)) {
                throw arguments.invalid(
                        "asset",
                        newAsset + " would change the meaning of " + limit + " of " + scope.name() + ", which is in "
                                + measuringAsset(scope),
                        "Remove such limits, set the reporting asset, then set them again in " + newAsset + ".");
            }
        }
    }

    private static LogInput encodeLimit(Target target, RiskLimit limit, long value) {
        return writer -> writer.begin(new RiskLimitSetEncoder())
                .limitKind(CommandEncoder.wire(io.lockstep.codecs.log.RiskLimit.class, limit))
                .value(value)
                .scopeKind(CommandEncoder.wire(io.lockstep.codecs.log.Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    private static LogInput encodeShardLimits(Target shard, Map<RiskLimit, Long> limits) {
        final Map<RiskLimit, Long> values = Map.copyOf(limits);
        return writer -> writer.begin(new RiskLimitsSetEncoder())
                .shardId(shard.id())
                .maxOrderLots(values.getOrDefault(RiskLimit.MAX_ORDER_LOTS, RiskLimit.NONE))
                .maxOrderNotionalUnits(values.getOrDefault(RiskLimit.MAX_ORDER_NOTIONAL_UNITS, RiskLimit.NONE))
                .priceCollarPpm(values.getOrDefault(RiskLimit.PRICE_COLLAR_PPM, RiskLimit.NONE))
                .maxPositionLots(values.getOrDefault(RiskLimit.MAX_POSITION_LOTS, RiskLimit.NONE))
                .maxOrdersPerWindow(values.getOrDefault(RiskLimit.ORDERS_PER_WINDOW, RiskLimit.NONE))
                .windowNs(values.getOrDefault(RiskLimit.WINDOW_NS, RiskLimit.NONE))
                .staleAfterNs(values.getOrDefault(RiskLimit.STALE_AFTER_NS, RiskLimit.NONE))
                .placeWithinNs(values.getOrDefault(RiskLimit.PLACE_WITHIN_NS, RiskLimit.NONE))
                .target(shard.digest());
    }

    private static LogInput encodeMoveFunds(Target from, Target to, long units) {
        return writer -> writer.begin(new FundsMovedEncoder())
                .scopeKind(CommandEncoder.wire(io.lockstep.codecs.log.Scope.class, from.scope()))
                .fromId(from.id())
                .toId(to.id())
                .amountUnits(units);
    }

    private static LogInput encodeReportingAsset(String asset) {
        return writer -> writer.begin(new ReportingAssetSetEncoder()).asset(asset);
    }
}
