package io.lockstep.gatewayegress.observer;

import io.lockstep.codecs.Principals;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.MissingStrategyError;
import io.lockstep.strategies.Quarantines;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Completes a reader's own strategies with what the members keep beside the log: jars and quarantines. */
final class FetchedStrategies implements StrategyFactory {
    private final StrategyFactory own;
    private final ObservedLog source;
    private final Map<String, byte[]> jars = new HashMap<>();
    private Quarantines quarantines = new Quarantines(List.of());

    FetchedStrategies(StrategyFactory own, ObservedLog source) {
        this.own = own;
        this.source = source;
    }

    /**
     * A member reads quarantines only at its start, so they cannot change during a connection.
     *
     * @param position the end of the last applied entry
     * @param timeNs the engine's time there. A later quarantine at an earlier position belongs to another history
     * @throws QuarantinedEntryException if a new one concerns an entry that was applied already
     */
    void onConnect(MemberStatus member, long position, long timeNs) {
        final List<String> known = quarantines.names();
        quarantines = new Quarantines(Stream.concat(
                        known.stream(), Stream.ofNullable(member.quarantines()).flatMap(List::stream))
                .distinct()
                .toList());
        for (final String name : quarantines.names()) {
            final Quarantines.Decision decision = Quarantines.parse(name).orElseThrow();
            if (!known.contains(name) && decision.position() <= position && decision.timeNs() <= timeNs) {
                throw new QuarantinedEntryException(decision.position());
            }
        }
    }

    @Override
    public @Nullable Quarantine quarantineAt(long position, long timeNs) {
        return quarantines.at(position, timeNs);
    }

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        try {
            return own.create(kind, context);
        } catch (MissingStrategyError _) {
            return KeptStrategies.create(kind, jars.computeIfAbsent(kind, this::fetch), context);
        }
    }

    private byte[] fetch(String kind) {
        final Principals.Principal principal = source.principal();
        final StringJoiner problems = new StringJoiner("; ").setEmptyValue("that needs the setting principals");
        for (int id = 0; principal != null && id < source.cluster().members().size(); id++) {
            try {
                return MemberFiles.fetch(source.cluster().status(id), principal, KeptStrategies.path(kind));
            } catch (IOException e) {
                problems.add("member " + id + ": " + e.getMessage());
            }
        }
        throw new MissingStrategyError(
                "the log has the strategy " + kind + ", and its jar cannot be fetched: " + problems);
    }
}
