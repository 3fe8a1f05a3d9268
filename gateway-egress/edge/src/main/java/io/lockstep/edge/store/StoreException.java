package io.lockstep.edge.store;

import java.io.EOFException;
import java.util.Objects;
import java.util.stream.Stream;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;

/** A {@link HistoryStore} cannot be read or written. It stays unusable until it is opened again. */
public final class StoreException extends RuntimeException {
    StoreException(RuntimeException cause) {
        super(cause.toString(), cause);
    }

    /** False if the cause lies outside the file, such as a full disk or a missing permission. Its last commit is then intact. */
    public boolean isDamage() {
        return Stream.iterate(getCause(), Objects::nonNull, Throwable::getCause).noneMatch(StoreException::isExternal);
    }

    /** A read beyond the end means that the file is truncated. */
    private static boolean isExternal(Throwable failure) {
        return failure instanceof MVStoreException store
                && (store.getErrorCode() == DataUtils.ERROR_WRITING_FAILED
                        || store.getErrorCode() == DataUtils.ERROR_READING_FAILED)
                && !(store.getCause() instanceof EOFException);
    }
}
