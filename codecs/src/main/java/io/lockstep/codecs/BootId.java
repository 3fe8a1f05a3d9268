package io.lockstep.codecs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Identifies one run of the operating system. Writes without an fsync are certain to exist only while it stays the same. */
public final class BootId {
    private BootId() {}

    /** Empty where the operating system has none: a power failure can then never be ruled out. */
    public static String read() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
