package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.arrow.ArrowFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The rows of a Feather file, as Freqtrade, pandas and Polars write it. */
final class FeatherStream extends RecordStream {
    private final ArrowFile file;
    private final List<String> names;

    FeatherStream(Path path) throws IOException {
        super(Format.FEATHER);
        try {
            file = ArrowFile.open(path);
        } catch (RuntimeException e) {
            throw corrupt(Format.FEATHER, e);
        }
        names = file.names();
        addLine(names);
    }

    @Override
    boolean writeRecord() throws IOException {
        if (!file.next()) {
            return false;
        }
        for (int i = 0; i < names.size(); i++) {
            add(file.value(i));
        }
        endLine();
        return true;
    }

    double progress() {
        return file.progress();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
