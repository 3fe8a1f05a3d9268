package io.lockstep.bots.calc;

import io.lockstep.bots.link.CellLink;
import io.lockstep.codecs.Principals;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.status.StatusServer;
import io.lockstep.python.calc.CalculationRequest;
import io.lockstep.python.calc.WorkerPool;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the log, passes each request that is still open to the workers, and sends their responses. */
final class CalcProcess implements WorkLoop.Worker, Observer.Listener, OutputSink {
    private static final Logger LOG = LoggerFactory.getLogger(CalcProcess.class);

    /** Requests that are older by this machine's clock are history, which the replica passes while it catches up. */
    private static final long CLOCK_TOLERANCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final AnswerSender answers = new AnswerSender(failure::complete);

    private final WorkerPool pool;
    private final CalcMonitor monitor;
    private final StatusServer status;
    private final CellLink link;
    private final Observer observer;
    private @Nullable EngineState state;
    private volatile long logTimeNs;

    CalcProcess(CalcConfig config) throws IOException {
        final Principals.Principal principal = config.principal();
        pool = new WorkerPool(
                config.worker(), config.workers(), config.hangTimeout(), problem -> LOG.warn("{}", problem));
        monitor = new CalcMonitor(pool);
        final CollectorRegistry registry = new CollectorRegistry();
        registry.register(monitor);
        try {
            status = new StatusServer(
                    config.httpHost(),
                    config.httpPort(),
                    registry,
                    () -> monitor.status(answers.isConnected()),
                    this::isHealthy);
        } catch (IOException e) {
            pool.close();
            throw e;
        }
        link = new CellLink("calc", config.cluster(), principal, answers);
        observer = link.follow(Long.MAX_VALUE, config.strategies(), this, this);
        LOG.info("{} workers run {}; status on port {}", config.workers(), config.worker(), status.port());
    }

    private boolean isHealthy() {
        return answers.isConnected() && pool.running() > 0 && ProcessClock.epochNs() - logTimeNs < CLOCK_TOLERANCE_NS;
    }

    @Override
    public void onEntry(EngineHost host, long position, long timeNs) {
        state = host.state();
        logTimeNs = timeNs;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        final CalculationRequest request = state == null ? null : CalculationRequest.decode(buffer, offset, state);
        if (request != null && request.deadlineNs() > ProcessClock.epochNs() - CLOCK_TOLERANCE_NS) {
            pool.submit(request, () -> hasExpired(request), outcome -> {
                answers.add(request.answer(outcome));
                link.wake();
                monitor.onOutcome(request, outcome, logTimeNs >= request.deadlineNs());
            });
        }
    }

    private boolean hasExpired(CalculationRequest request) {
        final boolean hasExpired = logTimeNs >= request.deadlineNs();
        if (hasExpired) {
            monitor.onExpired(request);
        }
        return hasExpired;
    }

    @Override
    public void onCaughtUp(EngineHost host) {}

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {}

    @Override
    public void onFailure(Throwable thrown) {
        failure.complete(thrown);
    }

    @Override
    public int poll() {
        if (failure.isDone()) {
            throw new IllegalStateException(failure.join().getMessage(), failure.join());
        }
        return 0;
    }

    @Override
    public IdleStrategy idle() {
        return new SleepingMillisIdleStrategy(100);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(observer, pool, link, status);
    }
}
