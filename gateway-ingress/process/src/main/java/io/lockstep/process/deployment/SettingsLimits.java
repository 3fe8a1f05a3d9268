package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Bounds one settings file with its includes. The HOCON library has no limits, and would exhaust the heap or the stack. */
final class SettingsLimits {
    static final int MAX_MIB = 4;
    static final int MAX_INCLUDES = 1_000;
    static final int MAX_DEPTH = 64;

    private final Path root;
    private final List<File> files = new ArrayList<>();
    private long bytes;
    private int includes;

    SettingsLimits(Path root) {
        this.root = root;
    }

    /** To be called before the file is parsed. */
    void addFile(File file) {
        files.add(file);
        bytes += file.length();
        if (bytes > (long) MAX_MIB << 20) {
            throw new ConfigException.Generic(file + " is too large: it has " + file.length()
                    + " bytes, and a settings file with its includes may have at most " + MAX_MIB + " MiB");
        }
    }

    /** The existing files that were added. */
    List<Path> files() {
        return files.stream()
                .filter(File::isFile)
                .map(each -> each.toPath().toAbsolutePath().normalize())
                .distinct()
                .toList();
    }

    void addInclude() {
        if (++includes > MAX_INCLUDES) {
            throw new ConfigException.Generic(
                    root + " includes too many files: a settings file may have at most " + MAX_INCLUDES + " includes");
        }
    }

    /** Counts in the rendered text, because unresolved values cannot be traversed. A dotted key counts as nested objects. */
    void checkDepth(Config content) {
        final String text = content.root().render(ConfigRenderOptions.concise());
        int depth = 0;
        boolean isQuoted = false;
        boolean isEscaped = false;
        for (int i = 0; i < text.length(); i++) {
            final char each = text.charAt(i);
            if (isQuoted) {
                isQuoted = isEscaped || each != '"';
                isEscaped = !isEscaped && each == '\\';
            } else if (each == '"') {
                isQuoted = true;
            } else if (each == '}' || each == ']') {
                depth--;
            } else if ((each == '{' || each == '[') && ++depth > MAX_DEPTH) {
                throw tooDeep();
            }
        }
    }

    /** A file within the limits can still have millions of values. */
    ConfigException tooLargeForHeap() {
        return new ConfigException.Generic(root + " has too many values for a heap of "
                + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB: shorten it, or raise -Xmx in LOCKSTEP_JAVA_OPTIONS");
    }

    ConfigException tooDeep() {
        return new ConfigException.Generic(root
                + " is nested too deeply: a settings file with its includes may have at most " + MAX_DEPTH + " levels");
    }
}
