package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** The venue serves requests in order at a limited rate. A response after the timeout is lost, but has used its turn. */
final class DoubtsTest {
    private static final long MS = 1_000_000;
    private static final long TIMEOUT_NS = 2_000 * MS;
    private static final int UNKNOWN_ORDER = -2013;
    private static final VenueAnswer<VenueOrder> FOUND =
            new VenueAnswer.Ok<>(new VenueOrder("", 7, VenueOrder.Status.EXPIRED, FillOrigin.ORDER, "0"));

    private final List<AttemptId> found = new ArrayList<>();
    private final List<AttemptId> absent = new ArrayList<>();
    private final Queue<Runnable> backlog = new ArrayDeque<>();
    private final Doubts doubts = new Doubts(0, UNKNOWN_ORDER, new Venue());
    private LongFunction<VenueAnswer<VenueOrder>> responses = _ -> FOUND;
    private boolean failsReads;
    private long nowNs = 1;
    private int requests;

    private final class Venue implements Doubts.Investigation {
        @Override
        public boolean isPossible() {
            return true;
        }

        @Override
        public void query(long sentNs, AttemptId id) {
            requests++;
            backlog.add(() -> doubts.onAnswer(
                    nowNs,
                    id,
                    nowNs - sentNs > TIMEOUT_NS
                            ? new VenueAnswer.Unknown<>("timeout")
                            : responses.apply(id.orderId())));
        }

        @Override
        public void readTrades(long sentNs, AttemptId id, Runnable then, Runnable failed) {
            requests++;
            backlog.add(() -> (failsReads || nowNs - sentNs > TIMEOUT_NS ? failed : then).run());
        }

        @Override
        public void found(AttemptId id, VenueOrder order) {
            found.add(id);
        }

        @Override
        public void absent(AttemptId id) {
            absent.add(id);
        }
    }

    private void doubt(int count) {
        for (int orderId = 1; orderId <= count; orderId++) {
            doubts.add(new AttemptId(0, orderId, 1), 0);
        }
    }

    /** The venue serves 100 requests a second. */
    private void run(long millis) {
        for (long i = 0; i < millis / 10; i++) {
            nowNs += 10 * MS;
            doubts.onTimer(nowNs);
            if (!backlog.isEmpty()) {
                backlog.remove().run();
            }
        }
    }

    @Test
    void shouldSettleMoreAttemptsThanTheVenueCanAnswerWithinTheTimeout() {
        doubt(3_000);
        run(61_000);
        assertThat(found).hasSize(3_000).doesNotHaveDuplicates();
        assertThat(requests).isEqualTo(2 * 3_000);
        assertThat(doubts.size()).isZero();
    }

    @Test
    void shouldProveTheAbsenceOfManyAttempts() {
        responses = _ -> new VenueAnswer.Refused<>(UNKNOWN_ORDER, "unknown");
        doubt(500);
        doubts.onTrade(new AttemptId(0, 1, 1));
        run(25_000);
        assertThat(absent).hasSize(499);
        assertThat(doubts.ids()).containsExactly(new AttemptId(0, 1, 1));
    }

    @Test
    void shouldNotLetAttemptsThatNeverSettleStarveLaterOnes() {
        responses = orderId -> orderId <= 200 ? new VenueAnswer.Refused<>(-1121, "invalid symbol") : FOUND;
        doubt(201);
        run(3_000);
        assertThat(found).containsExactly(new AttemptId(0, 201, 1));
    }

    @Test
    void shouldRetrySoonAfterTradesCouldNotBeRead() {
        failsReads = true;
        doubt(1);
        run(100);
        assertThat(found).isEmpty();
        failsReads = false;
        run(250);
        assertThat(found).hasSize(1);
    }

    @Test
    void shouldQueryAgainIfNoResponseComes() {
        doubt(100);
        doubts.onTimer(nowNs);
        assertThat(backlog).hasSize(Doubts.MAX_ACTIVE);
        backlog.clear();
        run(8_000);
        assertThat(found).hasSize(100);
    }

    @Test
    void shouldNotSettleANewDoubtWithTheResultOfAnEarlierLease() {
        doubt(1);
        run(10);
        doubts.clear();
        doubt(1);
        backlog.remove().run();
        assertThat(found).isEmpty();
        run(20);
        assertThat(found).hasSize(1);
    }
}
