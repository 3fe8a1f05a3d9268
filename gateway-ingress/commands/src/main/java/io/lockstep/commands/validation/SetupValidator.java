package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.codecs.log.LimitSetEncoder;
import io.lockstep.codecs.log.MarginBracketsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.ShardMarginSetEncoder;
import io.lockstep.commands.DefineShard;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.commands.RaiseCapacity;
import io.lockstep.commands.RaiseLevel;
import io.lockstep.commands.SetMargin;
import io.lockstep.commands.SetMarginBrackets;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.risk.MarginMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Validates the commands that set up a cell: shards, margin terms, capacities and the behaviour level. */
final class SetupValidator {
    /** One bracket of maintenance margin. */
    private record MarginBracket(long floorUnits, long maintenancePpm, long deductionUnits) {}

    private static final int MAX_LEVERAGE = 1_000;

    /** As many brackets of 24 bytes as fit into one message. */
    private static final int MAX_BRACKETS = 48;

    private static final long MAX_MAINTENANCE_PPM = 999_999;

    private final CellQueries cell;
    private final Arguments arguments;

    SetupValidator(CellQueries cell, Arguments arguments) {
        this.cell = cell;
        this.arguments = arguments;
    }

    ValidCommand defineShard(DefineShard define) {
        final int id = arguments.id("id", define.id());
        final int accountId = arguments.id("account", define.account());
        final int instrumentId = arguments.id("instrument", define.instrument());
        final PositionSide side = Objects.requireNonNullElse(define.positionSide(), PositionSide.NET);
        final CellQueries.Instrument instrument = instrument(instrumentId);
        if (side != PositionSide.NET && instrument.isSpot()) {
            throw arguments.invalid(
                    "positionSide",
                    "must be NET for the spot instrument " + instrument.symbol() + ", but is " + side,
                    "Only derivatives have a hedge mode.");
        }
        final Directory directory = cell.directory();
        for (final Directory.Shard other :
                directory.findShard(id) == null ? directory.shards() : List.<Directory.Shard>of()) {
            if (other.accountId() == accountId
                    && other.instrumentId() == instrumentId
                    && DefineShard.overlap(side, other.positionSide())) {
                throw InvalidCommandException.rejected(
                        RejectReason.CONFLICTING_DEFINITION,
                        "shard " + id + " would share its position with " + other.name(),
                        "Use that shard: several strategies can trade on it. In hedge mode, define one LONG and one SHORT shard.");
            }
        }
        return ValidCommand.of(
                encodeDefineShard(id, accountId, instrumentId, side),
                "definition of shard " + id,
                "shard " + id + " is account " + accountId + " on " + instrument.symbol() + ", position side " + side);
    }

    private CellQueries.Instrument instrument(int id) {
        return cell.instrument(id)
                .orElseThrow(() -> new InvalidCommandException(
                        Kind.NOT_FOUND,
                        "instrument",
                        "instrument " + id + " does not exist",
                        "Add it to the instruments in cell.conf, and restart the feed, which defines it."));
    }

    private CellQueries.Instrument derivative(String field, int instrumentId) {
        final CellQueries.Instrument instrument = instrument(instrumentId);
        if (instrument.isSpot()) {
            throw arguments.invalid(
                    field,
                    "must be a derivative, but " + instrument.symbol() + " is spot",
                    "Spot has no margin terms.");
        }
        return instrument;
    }

    ValidCommand margin(SetMargin set) {
        final Directory.Shard shard = cell.directory().shard(set.shard());
        derivative("shard", shard.instrumentId());
        final int leverage = (int) arguments.parse("leverage", set.leverage(), Arguments.COUNT, 1, MAX_LEVERAGE);
        return ValidCommand.of(
                encodeMargin(shard, set.mode(), leverage),
                "margin of " + shard.name(),
                shard.name() + ": risk checks assume " + set.mode() + " margin at leverage " + leverage
                        + " until the gateway next reports the venue's settings");
    }

    ValidCommand marginBrackets(SetMarginBrackets set) {
        final int instrumentId = arguments.id("instrument", set.instrument());
        final CellQueries.Instrument instrument = derivative("instrument", instrumentId);
        final List<MarginBracket> brackets = new ArrayList<>();
        for (final String text : set.brackets().split(",", -1)) {
            brackets.add(bracket(text.strip(), brackets));
        }
        if (brackets.size() > MAX_BRACKETS) {
            throw arguments.invalid(
                    "brackets",
                    "must list at most " + MAX_BRACKETS + ", but lists " + brackets.size(),
                    "Leave out the highest ones.");
        }
        return ValidCommand.of(
                encodeMarginBrackets(instrumentId, brackets),
                "margin brackets of " + instrument.symbol(),
                instrument.symbol() + ": " + brackets.size()
                        + " margin brackets apply to shards whose gateway has reported none");
    }

    private MarginBracket bracket(String text, List<MarginBracket> lower) {
        final String[] parts = text.split(":", -1);
        if (parts.length < 2 || parts.length > 3) {
            throw arguments.invalid(
                    "brackets",
                    "must each be FLOOR:RATE or FLOOR:RATE:DEDUCTION, but one is \"" + text + '"',
                    "Write 0:0.4%,50000:0.5%:50.");
        }
        final Unit money = Unit.money("");
        final long floor = arguments.parse("brackets", parts[0], money, 0, Long.MAX_VALUE);
        if (lower.isEmpty() ? floor != 0 : floor <= lower.getLast().floorUnits()) {
            throw arguments.invalid(
                    "brackets",
                    "must have floors that start at 0 and rise, but \"" + text + "\" does not",
                    "Sort them by their floors.");
        }
        return new MarginBracket(
                floor,
                arguments.parse("brackets", parts[1], Unit.PPM, 0, MAX_MAINTENANCE_PPM),
                parts.length == 2 ? 0 : arguments.parse("brackets", parts[2], money, 0, Long.MAX_VALUE));
    }

    ValidCommand capacity(RaiseCapacity raise) {
        final Limit capacity = raise.capacity();
        final long value = arguments.setting(
                "value", capacity.name(), raise.value(), Arguments.COUNT, capacity.standard(), capacity.ceiling());
        return ValidCommand.of(
                        encodeCapacity(capacity, value),
                        "capacity " + capacity,
                        "capacity " + capacity + " is " + value)
                .withValue(Long.toString(value))
                .withRemedy(
                        RejectReason.INVALID_VALUE,
                        "The capacity is already above " + value + ", and cannot be lowered.");
    }

    ValidCommand level(RaiseLevel raise) {
        final Directory directory = cell.directory();
        final String wanted = raise.level();
        final int level =
                wanted == null ? Math.max(directory.level(), directory.knownLevel()) : arguments.id("level", wanted);
        final List<String> outdated =
                level > directory.level() && level <= directory.knownLevel() ? cell.readersBelow(level) : List.of();
        if (!outdated.isEmpty()) {
            throw InvalidCommandException.rejected(
                    RejectReason.LEVEL_UNKNOWN,
                    "behaviour level " + level + " would stop these readers of an older release: "
                            + String.join("; ", outdated),
                    "Restart each with the new release, and for a supervised bot its runner. A stopped reader counts for up to 30 s.");
        }
        return ValidCommand.of(
                        encodeRaiseLevel(level),
                        "behaviour level " + level,
                        level == directory.level()
                                ? "behaviour level " + level
                                        + " is already in force; every member supports levels up to "
                                        + directory.knownLevel()
                                : "behaviour level " + directory.level() + " → " + level)
                .withValue(Integer.toString(level))
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        "The cell is at level " + directory.level() + ", and a level cannot be lowered.");
    }

    private static LogInput encodeMargin(Directory.Shard shard, MarginMode mode, int leverage) {
        return writer -> writer.begin(new ShardMarginSetEncoder())
                .shardId(shard.id())
                .marginMode(CommandEncoder.wire(io.lockstep.codecs.log.MarginMode.class, mode))
                .leverage(leverage);
    }

    private static LogInput encodeMarginBrackets(int instrumentId, List<MarginBracket> brackets) {
        return writer -> {
            final MarginBracketsSetEncoder set = writer.begin(new MarginBracketsSetEncoder());
            final var group = set.instrumentId(instrumentId).bracketsCount(brackets.size());
            brackets.forEach(each -> group.next()
                    .floorUnits(each.floorUnits())
                    .maintenancePpm(each.maintenancePpm())
                    .deductionUnits(each.deductionUnits()));
            return set;
        };
    }

    private static LogInput encodeDefineShard(int shardId, int accountId, int instrumentId, PositionSide side) {
        return writer -> writer.begin(new ShardDefinedEncoder())
                .shardId(shardId)
                .accountId(accountId)
                .instrumentId(instrumentId)
                .positionSide(CommandEncoder.wire(io.lockstep.codecs.log.PositionSide.class, side));
    }

    private static LogInput encodeCapacity(Limit capacity, long value) {
        return writer -> writer.begin(new LimitSetEncoder())
                .limitId((short) capacity.ordinal())
                .value(value);
    }

    private static LogInput encodeRaiseLevel(int level) {
        return writer -> writer.begin(new LevelRaisedEncoder()).level(level);
    }
}
