package io.lockstep.clusternode.repair;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Segments that an error has named, such as that of a replay. The scrubber reads them next. Thread-safe. */
public final class Suspects {
    private static final Pattern SEGMENT = Pattern.compile("[0-9]+-[0-9]+\\.rec");

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    public void onError(Throwable error) {
        SEGMENT.matcher(String.valueOf(error.getMessage())).results().forEach(name -> names.add(name.group()));
    }

    /** Removes and returns the names of their plain files. */
    Set<String> take() {
        final Set<String> taken = new HashSet<>(names);
        names.removeAll(taken);
        return taken;
    }
}
