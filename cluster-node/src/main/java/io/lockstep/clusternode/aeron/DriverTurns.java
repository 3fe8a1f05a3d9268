package io.lockstep.clusternode.aeron;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;

/**
 * A media driver that has its turn before the archive has one. The archive asks for it three more times in its own turn, which is
 * not needed; whoever asks more often waits for what the driver is to do.
 */
final class DriverTurns implements Agent {
    private static final int ASKED_IN_A_TURN = 3;

    /** Each takes one packet from each socket. */
    private static final int MOST_TURNS = 64;

    private final AgentInvoker driver;
    private int asked;
    private boolean wasBusy;

    /** @param driver has started */
    DriverTurns(AgentInvoker driver) {
        this.driver = driver;
    }

    /** For the archive. */
    AgentInvoker invoker(ErrorHandler errors) {
        final AgentInvoker invoker = new AgentInvoker(errors, null, this);
        invoker.start();
        return invoker;
    }

    @Override
    public int doWork() {
        if (driver.isClosed()) {
            throw new AgentTerminationException("the media driver has stopped");
        }
        asked++;
        return asked > ASKED_IN_A_TURN ? driver.invoke() : 0;
    }

    /**
     * Another turn of the archive begins. Under load the driver takes in all that has arrived by now, which the archive then writes
     * at once: to bring many packets to a disk takes as long as one.
     *
     * @return the number of things done
     */
    int takeIn() {
        asked = 0;
        int done = driver.invoke();
        final boolean isBusy = wasBusy;
        wasBusy = done > 0;
        int now = done;
        for (int turn = 1; isBusy && now > 0 && turn < MOST_TURNS; turn++) {
            now = driver.invoke();
            done += now;
        }
        return done;
    }

    @Override
    public String roleName() {
        return driver.agent().roleName();
    }
}
