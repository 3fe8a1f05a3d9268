package io.lockstep.simulation.positions;

import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.CommandText;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.wire.EngineHost;
import java.math.BigDecimal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends an operator's commands through the real command layer, which validates them and fills in the defaults. */
final class Console {
    private final World world;
    private final ClusterObserver observer;
    private final CommandValidator validator;

    Console(World world, ClusterObserver observer) {
        this.world = world;
        this.observer = observer;
        final EngineQueries cell = new EngineQueries(new EngineQueries.EngineReader() {
            @Override
            public <T extends @Nullable Object> T ask(Function<EngineHost, T> query) {
                return query.apply(world.cluster().host());
            }
        });
        validator = new CommandValidator(
                cell, Conventions.JSON.strict(world.harness().isStrict()), world.time()::nowNs);
    }

    void setInitialLimits() {
        world.harness()
                .cellLimits(BigDecimal.valueOf(ModelledVenue.SMALL_WALLET_UNITS, 8))
                .values()
                .forEach(each -> send(SetLimit.class, "limit=" + each.limit() + " value=" + each.value()));
    }

    /** @param arguments the API's fields, such as {@code shard=1 force}; a field without a value is true */
    void send(Class<? extends OperatorCommand> type, String arguments) {
        final OperatorCommand command = CommandText.parse(type, arguments);
        final String text = type.getSimpleName() + " " + arguments;
        try {
            validator.validate(command).inputs().forEach(input -> world.desk().say(input.encode(world.desk()::begin)));
            observer.onAction(text);
        } catch (InvalidCommandException e) {
            observer.onAction(text + ": not sent, " + e.getMessage());
        }
    }
}
