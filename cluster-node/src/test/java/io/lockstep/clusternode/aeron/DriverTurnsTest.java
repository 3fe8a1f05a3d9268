package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.junit.jupiter.api.Test;

final class DriverTurnsTest {
    private static final int FEW = 10;
    private static final int TOO_MANY = 1000;

    private final AtomicInteger packets = new AtomicInteger();
    private final AtomicInteger turns = new AtomicInteger();
    private final DriverTurns driver = new DriverTurns(started(new Agent() {
        @Override
        public int doWork() {
            turns.incrementAndGet();
            return packets.get() > 0 && packets.getAndDecrement() > 0 ? 1 : 0;
        }

        @Override
        public String roleName() {
            return "driver";
        }
    }));

    private static AgentInvoker started(Agent agent) {
        final AgentInvoker invoker = new AgentInvoker(
                error -> {
                    throw new AssertionError(error);
                },
                null,
                agent);
        invoker.start();
        return invoker;
    }

    @Test
    void shouldTakeOnePacketAfterAPause() {
        packets.set(1);

        assertThat(driver.takeIn()).isOne();
        assertThat(turns).hasValue(1);
    }

    @Test
    void shouldTakeAllPacketsUnderLoad() {
        packets.set(1 + FEW);
        driver.takeIn();

        assertThat(driver.takeIn()).isEqualTo(FEW);
    }

    /** Others on this thread have work, too. */
    @Test
    void shouldComeToAnEndWhateverArrives() {
        packets.set(TOO_MANY);
        driver.takeIn();

        assertThat(driver.takeIn()).isLessThan(TOO_MANY / 2);
    }

    /** An archive asks three times in each turn; once more, and it waits for something that the driver must do. */
    @Test
    void shouldHaveMoreTurnsForWhoeverWaits() {
        driver.takeIn();
        final int before = turns.get();

        driver.doWork();
        driver.doWork();
        driver.doWork();
        assertThat(turns).hasValue(before);
        driver.doWork();
        assertThat(turns).hasValue(before + 1);
    }
}
