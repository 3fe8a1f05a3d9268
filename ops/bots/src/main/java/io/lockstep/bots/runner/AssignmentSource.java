package io.lockstep.bots.runner;

import io.lockstep.bots.supervisor.EdgeClient;
import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.RunnerReport;
import java.io.IOException;

/** Where a runner gets its assignments and their packages. */
interface AssignmentSource {
    Assignments exchange(RunnerReport report) throws IOException;

    byte[] download(Assignments.Bot bot) throws IOException;

    /** For a runner with a name and an API key. */
    record FromEdge(EdgeClient edge) implements AssignmentSource {
        @Override
        public Assignments exchange(RunnerReport report) throws IOException {
            return edge.post("/v1/runner-reports", report, Assignments.class);
        }

        @Override
        public byte[] download(Assignments.Bot bot) throws IOException {
            return edge.download("/v1/bot-packages/" + bot.digest());
        }
    }
}
