package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the lines of a settings file that have no effect, because HOCON silently takes the last value of a setting. */
public final class OverriddenSettings {
    /** A multi-line string, a string, a comment, a substitution, or one character. */
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\"{3}.*?\"{3,}|\"(?:[^\"\\\\]++|\\\\.)*+\"|(?:#|//)[^\n]*|\\$\\{[^}]*}|.");

    private static final Pattern SECRET = Pattern.compile("(?i)key|secret|pass|token|url");

    private final Config effective;
    private final Matcher tokens;
    private final List<String> found = new ArrayList<>();
    private String token = "";
    private int line = 1;

    private OverriddenSettings(String text, Config effective) {
        this.effective = effective;
        tokens = TOKEN.matcher(text);
    }

    /** A sentence for each such line. Overriding a value of an included file is the purpose of including it, and is not reported. */
    public static List<String> in(Path deployment) throws IOException {
        final Path file = FirmFile.withoutCell(deployment);
        return in(
                new String(Files.readAllBytes(file), StandardCharsets.UTF_8),
                SettingsFile.read(file).content());
    }

    /** @param effective the parsed text, unresolved */
    static List<String> in(String text, Config effective) {
        final OverriddenSettings scanner = new OverriddenSettings(text, effective);
        scanner.advance();
        scanner.readObject("");
        return scanner.found;
    }

    private void advance() {
        line += (int) token.chars().filter(c -> c == '\n').count();
        do {
            token = tokens.find() ? tokens.group() : "";
        } while (token.startsWith("#") || token.startsWith("//"));
    }

    private void skipBlanks() {
        while (!token.isEmpty() && token.isBlank()) {
            advance();
        }
    }

    /** Reads up to one of these characters outside brackets. */
    private String readUntil(String ends) {
        final StringBuilder text = new StringBuilder();
        for (int depth = 0; !token.isEmpty() && (depth > 0 || !ends.contains(token)); advance()) {
            depth += "[{".contains(token) ? 1 : "]}".contains(token) ? -1 : 0;
            text.append(token);
        }
        return text.toString().strip();
    }

    private void readObject(String prefix) {
        while (!token.isEmpty() && !token.equals("}")) {
            final int start = line;
            final String key = readUntil("=:{},\n");
            skipBlanks();
            final boolean isAssigned = token.equals("=") || token.equals(":");
            if (isAssigned || token.equals(",")) {
                advance();
                skipBlanks();
            }
            if (isAssigned && !token.equals("{")) {
                compare(prefix + key, readUntil("},\n"), start);
            }
            while (token.equals("{")) {
                advance();
                readObject(key.isEmpty() ? prefix : prefix + key + ".");
                advance();
                skipBlanks();
            }
        }
    }

    private void compare(String path, String text, int start) {
        try {
            final ConfigValue written =
                    ConfigFactory.parseString("value = " + text).getValue("value");
            final ConfigValue last = effective.getValue(path);
            if (!normalised(written).equals(normalised(last))) {
                final String file = last.origin().filename();
                found.add(path + shown(path, " = ", written) + " in line " + start + " has no effect: line "
                        + last.origin().lineNumber()
                        + (file == null ? "" : " of " + Path.of(file).getFileName()) + " overrides it"
                        + shown(path, " with ", last));
            }
        } catch (ConfigException _) {
            // A substitution or += can build on the earlier value.
        }
    }

    private static String normalised(ConfigValue value) {
        final String text = String.valueOf(value.unwrapped());
        return text.matches("(?i)true|false") ? text.toLowerCase(Locale.ROOT) : text;
    }

    /** Only numbers and switches, because other values can be secrets. */
    private static String shown(String path, String prefix, ConfigValue value) {
        final String text = normalised(value);
        return text.matches("true|false|[0-9.,]{1,12} ?[%a-zA-Z]{0,4}")
                        && !SECRET.matcher(path).find()
                ? prefix + text
                : "";
    }
}
