package io.lockstep.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiFunction;

/** Loads this project's classes anew, some of them with a defect; everything else is shared. */
final class MutantLoader extends ClassLoader {
    private static final String OURS = "io.lockstep.";

    private final BiFunction<String, byte[], byte[]> change;

    MutantLoader(List<Mutation> mutations, ClassLoader parent) {
        this((name, bytes) -> plant(mutations, name, bytes, parent), parent);
    }

    /** @param change gets each class's name and bytes, and returns the bytes to load */
    MutantLoader(BiFunction<String, byte[], byte[]> change, ClassLoader parent) {
        super(parent);
        this.change = change;
    }

    private static byte[] plant(List<Mutation> mutations, String name, byte[] original, ClassLoader parent) {
        byte[] bytes = original;
        for (final Mutation mutation : mutations) {
            if (name.equals(OURS + mutation.className())) {
                bytes = mutation.plant(bytes, parent);
            }
        }
        return bytes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            if (!name.startsWith(OURS)) {
                return super.loadClass(name, resolve);
            }
            final Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = change.apply(name, in.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(name, e);
        }
    }
}
