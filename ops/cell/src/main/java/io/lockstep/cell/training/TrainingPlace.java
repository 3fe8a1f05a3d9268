package io.lockstep.cell.training;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CoreClassPath;
import io.lockstep.cell.Place;
import io.lockstep.cli.Programs;
import io.lockstep.cli.TrainingHost;
import java.util.List;

/**
 * Runs a cell's programs as threads of two JVMs: those of the core class path in the {@link TrainingHost} that reads this JVM's
 * standard output, and the others here. They stop only when their JVM exits.
 */
record TrainingPlace(int basePort) implements Place {
    @Override
    public CellProcess process(String name, String mainClass, String heap, List<String> arguments) {
        return new Program(name, mainClass, arguments);
    }

    private record Program(String name, String mainClass, List<String> arguments) implements CellProcess {
        @Override
        public void start() {
            if (CoreClassPath.runs(mainClass)) {
                System.out.println(TrainingHost.request(mainClass, arguments));
            } else {
                Programs.start(mainClass, arguments);
            }
        }

        /** A program that fails ends its JVM. If that is the host, writing to it fails. */
        @Override
        public boolean isAlive() {
            return !System.out.checkError();
        }

        @Override
        public void kill() {}

        @Override
        public void stop() {}

        @Override
        public String log() {
            return "the output of the training run";
        }
    }
}
