package io.lockstep.backtest.cell;

import io.lockstep.process.log.LogWriter;
import io.lockstep.python.calc.CalculationRequest;
import io.lockstep.python.calc.Outcome;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;

/** Brings the workers' responses into a virtual log, half a millisecond after each request. */
final class VirtualCalculations {
    /** Below the shortest timeout. */
    private static final long LATENCY_NS = 500_000;

    private final BacktestWorkers workers;
    private final VirtualLog log;
    private final LogWriter.Ingress ingress;

    private final Queue<CalculationRequest> pending = new ArrayDeque<>();

    VirtualCalculations(BacktestWorkers workers, VirtualLog log) {
        this.workers = workers;
        this.log = log;
        ingress = log.open("FEED:calc", (_, _, _) -> {});
    }

    void onOutput(DirectBuffer buffer, int offset) {
        final CalculationRequest request = CalculationRequest.decode(buffer, offset, log.state());
        if (request != null) {
            pending.add(request);
        }
    }

    /** {@link Long#MAX_VALUE} if no request is pending. */
    long nextDueNs() {
        return pending.isEmpty() ? Long.MAX_VALUE : pending.element().timeNs() + LATENCY_NS;
    }

    /** A request whose function hangs gets no response, and so times out as it would live. */
    void answerDue() {
        while (nextDueNs() <= log.nowNs()) {
            final CalculationRequest request = pending.remove();
            final Outcome outcome = workers.call(request);
            if (outcome.kind() != Outcome.Kind.HUNG) {
                final DirectBuffer answer = request.answer(outcome);
                ingress.offer(answer, 0, answer.capacity());
                log.deliver();
            }
        }
    }
}
