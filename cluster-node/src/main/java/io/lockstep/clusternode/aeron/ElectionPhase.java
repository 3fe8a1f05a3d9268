package io.lockstep.clusternode.aeron;

import io.aeron.cluster.ElectionState;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;

/** The state of the member's election, readable from the media driver's thread. */
final class ElectionPhase {
    private volatile @Nullable AtomicCounter counter;

    void watch(AtomicCounter electionState) {
        counter = electionState;
    }

    /** {@code INIT} before the consensus module has started and after it has stopped. */
    ElectionState get() {
        final AtomicCounter state = counter;
        return state == null || state.isClosed() ? ElectionState.INIT : ElectionState.get(state.get());
    }
}
