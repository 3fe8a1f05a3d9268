package io.lockstep.statemachine.engine.deployment;

import org.jspecify.annotations.Nullable;

/** All supervised bots, in the order of their first push. */
public final class Deployments {
    public static final int CAPACITY = 64;

    private final Deployment[] all = new Deployment[CAPACITY];
    private int size;

    public int size() {
        return size;
    }

    public Deployment get(int index) {
        return all[index];
    }

    public @Nullable Deployment find(String name) {
        final int index = indexOf(name);
        return index < 0 ? null : all[index];
    }

    private int indexOf(String name) {
        for (int i = 0; i < size; i++) {
            if (all[i].name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** Null if the table is full. */
    public @Nullable Deployment add(String name) {
        if (size == CAPACITY) {
            return null;
        }
        all[size] = new Deployment(name);
        return all[size++];
    }

    public void remove(String name) {
        final int index = indexOf(name);
        System.arraycopy(all, index + 1, all, index, --size - index);
    }
}
