package io.lockstep.cell.deploy;

import io.lockstep.codecs.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Deletes a command's new files unless it commits, also after Ctrl-C or SIGTERM. A signal waits for the current step. */
final class Rollback implements AutoCloseable {
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    private final List<Path> created = new ArrayList<>();
    private final Thread hook = new Thread(this::undo, "rollback");
    private boolean hasEnded;

    Rollback() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** @param paths the files and directories that the step creates */
    synchronized void step(Step step, Path... paths) throws IOException {
        if (hasEnded) {
            throw new IOException("interrupted: nothing was changed");
        }
        created.addAll(List.of(paths));
        step.run();
    }

    /** Runs the last step, and keeps all files. */
    synchronized void commit(Step last) throws IOException {
        step(last);
        created.clear();
    }

    private synchronized void undo() {
        hasEnded = true;
        for (final Path path : created.reversed()) {
            try {
                delete(path);
            } catch (IOException e) {
                System.err.println("warning: delete " + path + " yourself: " + FileErrors.text(e));
            }
        }
    }

    /** Follows no symbolic link. */
    static void delete(Path path) throws IOException {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> files = Files.walk(path)) {
                for (final Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void close() {
        undo();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // the JVM is exiting
        }
    }
}
