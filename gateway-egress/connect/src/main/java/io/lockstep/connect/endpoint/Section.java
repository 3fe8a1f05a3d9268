package io.lockstep.connect.endpoint;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import io.lockstep.process.net.Trust;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A group of settings. Errors name the setting's whole path, and never a secret. */
public final class Section {
    private final Config config;
    private final String path;
    private final Secrets secrets;
    private final List<CachedSecret> usedSecrets = new ArrayList<>();

    public Section(Config config, String path, Secrets secrets) {
        this.config = config;
        this.path = path;
        this.secrets = secrets;
    }

    public Section section(String name) {
        return new Section(config.getConfig(name), path + "." + name, secrets);
    }

    public List<Section> sections(String name) {
        final List<? extends Config> all = config.getConfigList(name);
        return IntStream.range(0, all.size())
                .mapToObj(i -> new Section(all.get(i), path + "." + name + "[" + i + "]", secrets))
                .toList();
    }

    /** Takes missing settings from the defaults, and rejects those that neither they nor the further names contain. */
    public Section withDefaults(Config defaults, String... furtherNames) {
        final Set<String> known = new TreeSet<>(defaults.root().keySet());
        known.addAll(List.of(furtherNames));
        for (final String name : config.root().keySet()) {
            if (!known.contains(name)) {
                throw invalid(name, "is unknown; the settings here are " + String.join(", ", known));
            }
        }
        return new Section(config.withFallback(defaults), path, secrets);
    }

    public Config config() {
        return config;
    }

    /** Empty if it is missing. */
    public String text(String name) {
        return config.hasPath(name) ? config.getString(name).strip() : "";
    }

    /** @param form describes the pattern */
    public String text(String name, String pattern, String form) {
        if (!text(name).matches(pattern)) {
            throw invalid(name, "must be " + form + ", but is \"" + text(name) + "\"");
        }
        return text(name);
    }

    /** A list, or text with commas, which is easier to type after {@code --set}. Empty if it is missing. */
    public List<String> list(String name) {
        final boolean isList = config.hasPath(name) && config.getValue(name).valueType() == ConfigValueType.LIST;
        return (isList
                        ? config.getStringList(name).stream()
                        : Stream.of(text(name).split(",", -1)))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }

    public int number(String name, int min, int max) {
        final String text = text(name);
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < min || Integer.parseInt(text) > max) {
            throw invalid(name, "must be a whole number from " + min + " to " + max + ", but is \"" + text + "\"");
        }
        return Integer.parseInt(text);
    }

    /** At most a week. A number without a unit is in milliseconds. */
    public Duration duration(String name, int minSeconds) {
        final Duration value = config.getDuration(name);
        if (value.compareTo(Duration.ofSeconds(minSeconds)) < 0 || value.compareTo(Duration.ofDays(7)) > 0) {
            throw invalid(name, "must be from " + minSeconds + "s to 7d, with its unit, but is \"" + text(name) + "\"");
        }
        return value;
    }

    /** An HTTP URL that is no secret, without a trailing slash. */
    public String url(String name) {
        try {
            return HttpSender.parseUrl(text(name)).toString().replaceAll("/+$", "");
        } catch (IllegalArgumentException e) {
            throw invalid(name, String.valueOf(e.getMessage()));
        }
    }

    public Trust trust() {
        try {
            return text("certificates").isEmpty() ? Trust.ofThisMachine() : Trust.only(Path.of(text("certificates")));
        } catch (IOException e) {
            throw invalid("certificates", "is unusable: " + e.getMessage());
        }
    }

    /** @param check throws an IllegalArgumentException with a rule that does not quote the value */
    public CachedSecret secret(String name, Consumer<String> check) {
        if (text(name).isEmpty()) {
            throw invalid(name, "is required, but is empty");
        }
        final Secret source = secrets.value(text(name));
        final CachedSecret secret = new CachedSecret(path + "." + name, source, check);
        if (source instanceof Secret.Literal literal) {
            secret.checked(literal.value());
        }
        usedSecrets.add(secret);
        return secret;
    }

    public CachedSecret secret(String name, String pattern, String form) {
        return secret(name, value -> {
            if (!value.matches(pattern)) {
                throw new IllegalArgumentException("must be " + form);
            }
        });
    }

    /** The secrets that were requested since the last call. */
    public List<CachedSecret> takeSecrets() {
        final List<CachedSecret> taken = List.copyOf(usedSecrets);
        usedSecrets.clear();
        return taken;
    }

    /** @param rule continues the setting's name */
    public IllegalArgumentException invalid(String name, String rule) {
        return new IllegalArgumentException(path + "." + name + " " + rule);
    }
}
