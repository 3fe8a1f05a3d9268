package io.lockstep.archivetools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.verify.MemberReplay.LiveReport;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CheckpointsTest {
    private static final int STEP = 32;

    /** Each with its report, which comes a little later. */
    private static Checkpoints of(long count) {
        final Checkpoints checkpoints = new Checkpoints();
        for (long i = 1; i <= count + 100; i++) {
            if (i <= count) {
                checkpoints.add(i * STEP, -i);
            }
            checkpoints.add(new LiveReport(1, (i - 100) * STEP, 100 - i));
        }
        return checkpoints;
    }

    @Test
    void shouldHaveAllOfAShortLog() {
        assertThat(of(Checkpoints.MOST).all()).hasSize(Checkpoints.MOST);
    }

    @Test
    void shouldHaveFewOfALongLogAndAllOfItsEnd() {
        for (final long count : new long[] {Checkpoints.MOST + 1, 1_000_000, 3_000_000}) {
            final Checkpoints checkpoints = of(count);
            assertThat(checkpoints.all()).hasSizeBetween(Checkpoints.MOST / 8, Checkpoints.MOST);
            assertThat(checkpoints.all())
                    .containsKeys(LongStream.rangeClosed(count - Checkpoints.NEWEST + 1, count)
                            .mapToObj(i -> i * STEP)
                            .toArray(Long[]::new));
            assertThat(checkpoints.all()).allSatisfy((position, checkpoint) -> {
                assertThat(checkpoint.hash()).isEqualTo(-position / STEP);
                assertThat(checkpoint.reports()).containsExactly(new LiveReport(1, position, -position / STEP));
            });
        }
    }

    @Test
    void shouldKeepAReportAtWhichTheReplayHasNoCheckpoint() {
        final long count = 2L * Checkpoints.MOST;
        final Checkpoints checkpoints = of(count);
        final LiveReport shifted = new LiveReport(2, (count - 1) * STEP + 1, 7);
        checkpoints.add(shifted);
        checkpoints.add(new LiveReport(2, 2 * STEP, -2)); // this checkpoint is gone

        assertThat(checkpoints.all().values().stream().flatMap(each -> each.reports().stream()))
                .filteredOn(report -> report.memberId() == 2)
                .containsExactly(shifted);
    }

    /** One of the members may have stopped days ago. */
    @Test
    void shouldHaveSomeInCommonWithAShorterLog() {
        final Set<Long> common = new HashSet<>(of(1_000_000).all().keySet());
        common.retainAll(of(400_000).all().keySet());
        assertThat(common).hasSizeGreaterThan(Checkpoints.MOST / 16);
    }
}
