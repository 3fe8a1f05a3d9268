package io.lockstep.backtest.data;

import io.lockstep.archivetools.grid.Cores;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Reads independent files on several cores. */
final class ParallelFiles {
    /** A Parquet row group or a Feather batch can be this large. */
    private static final long BYTES_EACH = 256L << 20;

    @FunctionalInterface
    interface Reader<F, T> {
        T read(F file) throws IOException;
    }

    private ParallelFiles() {}

    /** Keeps the order of the files, and reports the first of them that fails. */
    static <F, T> List<T> read(List<F> files, Reader<F, T> reader) throws IOException {
        final int threads = Cores.threads(Math.max(1, files.size()), BYTES_EACH);
        try {
            return Cores.share(files.size(), threads, 1, (index, _) -> reader.read(files.get(index)), (_, _) -> {});
        } catch (IOException e) {
            throw e.getCause() instanceof ExecutionException failure && failure.getCause() instanceof IOException cause
                    ? cause
                    : e;
        }
    }
}
