package io.lockstep.bots.link;

import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/** Evaluates one query on a replica of the engine, at the log's current end. */
public final class StateReader<T> implements Observer.Listener, CellLink.Protocol {
    private static final int TIMEOUT_MINUTES = 3;

    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final long commitPosition;
    private final Function<EngineState, T> query;

    private StateReader(long commitPosition, Function<EngineState, T> query) {
        this.commitPosition = commitPosition;
        this.query = query;
    }

    /** @param jars of the cell's Java strategies */
    public static <T> T read(OperatorConfig operator, String jars, Function<EngineState, T> query) throws IOException {
        final long end = StatusPages.ask(operator.cluster()).values().stream()
                .mapToLong(MemberStatus::commitPosition)
                .max()
                .orElseThrow(() -> new IOException("no member's status port responds"));
        final StateReader<T> reader = new StateReader<>(end, query);
        try (CellLink link = new CellLink(
                        "reader",
                        operator.cluster(),
                        operator.principals().read().require(operator.principal()),
                        reader);
                Observer _ = link.follow(end, jars, (_, _, _, _) -> {}, reader)) {
            return reader.result.orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        } catch (CompletionException e) {
            throw new IOException("cannot replay the log: " + e.getCause(), e);
        }
    }

    @Override
    public void onEntry(EngineHost host, long position, long timeNs) {
        if (position > commitPosition && !result.isDone()) {
            result.complete(query.apply(host.state()));
        }
    }

    @Override
    public void onFailure(Throwable failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public void onFailure(RuntimeException failure) {
        result.completeExceptionally(failure);
    }

    @Override
    public int poll(long nowNs, LogWriter.Ingress ingress) {
        return 0;
    }

    @Override
    public void onCaughtUp(EngineHost host) {}

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}

    @Override
    public void onSessionOpened() {}

    @Override
    public void onSessionLost() {}

    @Override
    public void onNewLeader(int memberId) {}

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {}
}
