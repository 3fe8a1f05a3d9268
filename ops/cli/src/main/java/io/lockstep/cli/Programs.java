package io.lockstep.cli;

import java.lang.reflect.InvocationTargetException;
import java.util.List;

/** Runs main classes in this JVM. */
public final class Programs {
    private Programs() {}

    /** Throws whatever the program throws. */
    static void run(String mainClass, List<String> arguments) throws Throwable {
        try {
            Class.forName(mainClass).getMethod("main", String[].class).invoke(null, (Object)
                    arguments.toArray(String[]::new));
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** Runs a program on a daemon thread. It ends the JVM when it exits. */
    public static Thread start(String mainClass, List<String> arguments) {
        return Thread.ofPlatform().name(mainClass).daemon().start(() -> {
            try {
                run(mainClass, arguments);
            } catch (Throwable e) {
                throw new IllegalStateException(mainClass + " failed", e);
            }
        });
    }
}
