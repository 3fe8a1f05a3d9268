package io.lockstep.simulation.engine;

import io.lockstep.codecs.log.DiskReportEncoder;
import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.simulation.model.Event;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.recorded.InputRecorder;
import io.lockstep.statemachine.wire.InputText;
import io.lockstep.statemachine.wire.LogInputs;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.testkit.EngineDriver;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The real engine, from the bytes of an input to the bytes of what it says. */
final class EngineUnderTest implements ObservedEngine {
    private static final int FRAME = 96;

    private final Answers answers;
    private final Coverage coverage;
    private final InputEncoder encoder = new InputEncoder();
    private final OriginEncoder origin = new OriginEncoder();
    private final @Nullable InputRecorder recorder;
    private final EngineDriver log;
    private LogInputs inputs;
    private InputText text;

    /** @param name and recorder write down what it is given; null is nobody */
    EngineUnderTest(Coverage coverage, String name, @Nullable InputRecorder recorder) {
        this.coverage = coverage;
        this.recorder = recorder;
        answers = new Answers(coverage);
        log = new EngineDriver(EngineUnderTest::strategy, answers)
                .checkInvariants()
                .entryLength(FRAME);
        inputs = recorder == null ? log.host() : recorder.begin(name, log.host());
        inputs.onNewTerm(0, Levels.NEWEST);
        log.intercept(entry -> entry.applyTo(inputs));
        text = new InputText(new Names(log.state()));
        log.host().attach(coverage);
    }

    private static @Nullable Strategy strategy(String kind, StrategyContext context) {
        return kind.equals(Prober.KIND) ? new Prober(context) : Strategies.create(kind, context);
    }

    /** Goes on with an engine that knows what a snapshot of this one holds. */
    private void restore() {
        final long hash = log.host().hash();
        final List<UnsafeBuffer> snapshot = log.snapshot();
        log.restore(snapshot);
        if (log.host().hash() != hash || !log.snapshot().equals(snapshot)) {
            throw new IllegalStateException("the engine restored from a snapshot differs from the original");
        }
        log.nextPosition(); // each event takes a position, as in the recorded logs
        inputs = recorder == null ? log.host() : recorder.continueWith(log.host());
        text = new InputText(new Names(log.state()));
        log.host().attach(coverage);
    }

    @Override
    public EngineState state() {
        return log.state();
    }

    @Override
    public Answers answers() {
        return answers;
    }

    /** One event at its time. @return why it was not carried out, or NONE */
    RejectReason apply(long timeNs, Event event) {
        answers.begin();
        log.at(timeNs);
        switch (event) {
            case Event.Restored _ -> restore();
            case Event.Tick _ -> log.tick();
            case Event.Opened opened -> log.openSession(opened.session(), opened.role() + ":" + opened.person());
            case Event.Closed closed -> log.closeSession(closed.session());
            case Event.Hello hello ->
                log.put(
                        hello.session(),
                        log.begin(new SourceHelloEncoder())
                                .sourceId(hello.source())
                                .writerId(hello.writer()));
            case Event.Disk disk ->
                log.put(
                        disk.session(),
                        log.begin(new DiskReportEncoder())
                                .memberId(disk.member())
                                .space((short) disk.space().ordinal()));
            case Event.LogLoss loss -> log.put(loss.session(), log.begin(new LogLossReportEncoder()));
            case Event.Said said -> log.put(said.session(), encoder.buffer(), 0, encode(said));
        }
        return answers.reason();
    }

    private int encode(Event.Said said) {
        final int length = encoder.encode(said.input()) - said.cut();
        origin.wrap(encoder.buffer(), MessageHeaderEncoder.ENCODED_LENGTH)
                .sourceId(said.source())
                .sequence(said.sequence());
        origin.flags().clear();
        return length;
    }

    /** An event for people: as the archive's tools print it, and all of its numbers. */
    String describe(Event event) {
        if (event instanceof Event.Said said) {
            final int length = encode(said);
            return "session " + said.session() + " "
                    + text.of(encoder.buffer(), 0, length).text() + "   " + said;
        }
        return event.toString();
    }
}
