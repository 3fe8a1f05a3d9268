package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads a process's settings. From lowest to highest precedence: the defaults in {@code ops/config}, the values derived from a
 * deployment, the user's file, and {@code --set path=value}.
 */
public final class ConfigFiles {
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^}]+)}");

    private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false|yes|no|on|off");

    private ConfigFiles() {}

    /**
     * Loads one section.
     *
     * @param name of the section and of its file in {@code ops/config}, such as "node"
     * @param file the user's; null for none
     * @param settings each {@code path=value}, the path without the section's name
     * @throws RuntimeException that names the invalid setting
     */
    public static Config load(String name, @Nullable Path file, List<String> settings) {
        final ProcessKind kind = Stream.of(ProcessKind.values())
                .filter(each -> each.section().equals(name))
                .findFirst()
                .orElse(null);
        return load(name, kind, file, settings);
    }

    /** As {@link #load}, for a process that shares its section with another kind. */
    public static Config loadFor(ProcessKind kind, @Nullable Path file, List<String> settings) {
        return load(kind.section(), kind, file, settings);
    }

    private static Config load(String name, @Nullable ProcessKind kind, @Nullable Path file, List<String> settings) {
        final SettingsFile parsed =
                file == null ? new SettingsFile(ConfigFactory.empty(), List.of()) : SettingsFile.read(file);
        final Config explicit = explicit(name, parsed, settings);
        final Config defaults = defaults(name);
        final Config underived = section(name, explicit.withFallback(defaults).resolve());
        if (file == null || !parsed.isDeployment() || name.equals(Deployment.SECTION)) {
            return underived;
        }
        final Predicate<String> isExplicit = path -> isSet(explicit, name + "." + path);
        final Config derived = ExchangeNetwork.derive(name, parsed, underived, isExplicit)
                .withFallback(new DerivedSettings(Deployment.load(file), underived, isExplicit).of(name, kind));
        return section(
                name,
                explicit.withFallback(derived.atKey(name))
                        .withFallback(defaults)
                        .resolve());
    }

    /** Another process's section without derived values. It can refer to environment variables that only that process has. */
    public static Config loadPartly(String name, Path file) {
        return loadPartly(name, SettingsFile.read(file));
    }

    static Config loadPartly(String name, SettingsFile file) {
        return section(
                name,
                file.forSection(name)
                        .withFallback(defaults(name))
                        .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true)));
    }

    /** A section of a deployment file, in which only the connections to exchanges are derived. The file may have several cells. */
    public static Config loadConnections(String name, Path file, List<String> settings) {
        final SettingsFile parsed = SettingsFile.read(file);
        final Config explicit = explicit(name, parsed, settings);
        final Config derived = ExchangeNetwork.derive(
                name, parsed, loadUnderived(name, parsed), path -> isSet(explicit, name + "." + path));
        return section(
                name,
                explicit.withFallback(derived.atKey(name))
                        .withFallback(defaults(name))
                        .resolve());
    }

    static Config loadUnderived(String name, SettingsFile file) {
        return section(
                name,
                explicit(name, file, List.of()).withFallback(defaults(name)).resolve());
    }

    /** @throws ConfigException if a section of the file has an unknown setting */
    public static void requireKnownSettings(String name, SettingsFile file) {
        explicit(name, file, List.of());
    }

    private static Config explicit(String name, SettingsFile file, List<String> settings) {
        final Config overrides = parse(name, settings);
        final Config explicit = overrides.withFallback(file.forSection(name));
        final List<String> unknown = new ArrayList<>();
        findUnknown("", explicit.root(), defaults(name).root(), unknown);
        unknown.remove(Deployment.SECTION);
        if (!unknown.isEmpty()) {
            unknown.removeAll(referenced(overrides.withFallback(file.content())));
        }
        if (!unknown.isEmpty()) {
            throw new ConfigException.Generic("unknown settings " + unknown + ": see ops/config/" + name + ".conf");
        }
        return explicit;
    }

    /** HOCON has its booleans only in lower case. This accepts any case where the default is a boolean. */
    private static Config section(String name, Config resolved) {
        Config result = resolved.getConfig(name);
        for (final Map.Entry<String, ConfigValue> each :
                leaves(result.root(), "").entrySet()) {
            try {
                if (each.getValue().unwrapped() instanceof String text
                        && BOOLEAN.matcher(text).matches()
                        && defaults(name).getAnyRef(name + "." + each.getKey()) instanceof Boolean) {
                    result =
                            result.withValue(each.getKey(), ConfigValueFactory.fromAnyRef(flag(result, each.getKey())));
                }
            } catch (ConfigException.NotResolved | ConfigException.Missing | ConfigException.WrongType _) {
                // the value is in another process's environment, or has no default
            }
        }
        return result;
    }

    /** Unlike {@link Config#entrySet}, this skips an object that is not resolved. */
    private static Map<String, ConfigValue> leaves(ConfigObject object, String prefix) {
        final Map<String, ConfigValue> leaves = new HashMap<>();
        try {
            object.forEach((key, value) -> {
                final String path = prefix + ConfigUtil.joinPath(key);
                leaves.putAll(value instanceof ConfigObject inner ? leaves(inner, path + ".") : Map.of(path, value));
            });
        } catch (ConfigException.NotResolved _) {
            return Map.of();
        }
        return leaves;
    }

    /** Reads a boolean without a default, in any letter case. */
    public static boolean flag(Config config, String path) {
        final String text = config.getString(path);
        return BOOLEAN.matcher(text).matches() ? text.matches("(?i)true|yes|on") : config.getBoolean(path);
    }

    /** An optional substitution of an undefined variable sets nothing. */
    static boolean isSet(Config explicit, String path) {
        try {
            return explicit.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
                    .hasPath(path);
        } catch (ConfigException.NotResolved _) {
            return true;
        }
    }

    static boolean isSection(String name) {
        return name.matches("[a-z]+") && ConfigFiles.class.getClassLoader().getResource(resource(name)) != null;
    }

    static Config defaults(String name) {
        return ConfigFactory.parseResources(
                ConfigFiles.class.getClassLoader(),
                resource(name),
                ConfigParseOptions.defaults().setAllowMissing(false));
    }

    private static String resource(String name) {
        return "io/lockstep/config/" + name + ".conf";
    }

    /** The paths that substitutions refer to, with their parents. Such helper keys are in use, so they are no typing errors. */
    static List<String> referenced(Config config) {
        final List<String> paths = new ArrayList<>();
        SUBSTITUTION
                .matcher(config.root().render(ConfigRenderOptions.concise()))
                .results()
                .forEach(match -> {
                    final List<String> keys = ConfigUtil.splitPath(match.group(1));
                    for (int length = 1; length <= keys.size(); length++) {
                        paths.add(String.join(".", keys.subList(0, length)));
                    }
                });
        return paths;
    }

    /** A length in bytes that is less than 2 GiB. @throws ConfigException that names it where it is more */
    public static int length(Config config, String path) {
        final long bytes = config.getBytes(path);
        if (bytes > Integer.MAX_VALUE) {
            throw new ConfigException.BadValue(
                    config.getValue(path).origin(), path, "must be less than 2 GiB, but is " + bytes);
        }
        return (int) bytes;
    }

    /** The section that these {@code path=value} settings amount to; the last of a path counts. */
    public static Config parse(String name, List<String> settings) {
        Config parsed = ConfigFactory.empty();
        for (String setting : settings) {
            final int equals = setting.indexOf('=');
            if (equals <= 0) {
                throw new ConfigException.Generic("--set expects PATH=VALUE, but got " + setting);
            }
            final String path = name + "." + setting.substring(0, equals);
            final String value = setting.substring(equals + 1);
            final String quoted =
                    value.startsWith("[") || value.startsWith("{") ? value : ConfigUtil.quoteString(value);
            parsed = ConfigFactory.parseString(path + " = " + quoted).withFallback(parsed);
        }
        return parsed;
    }

    private static void findUnknown(String path, ConfigObject ours, ConfigObject defaults, List<String> unknown) {
        for (Map.Entry<String, ConfigValue> entry : ours.entrySet()) {
            final String name = path.isEmpty() ? entry.getKey() : path + "." + entry.getKey();
            final ConfigValue standard = defaults.get(entry.getKey());
            if (standard == null) {
                unknown.add(name);
            } else if (entry.getValue() instanceof ConfigObject object
                    && standard instanceof ConfigObject standards
                    && !name.equals("venue.balances") // any asset
                    && !standards.isEmpty()) { // an empty default is a map with keys of the user's choice
                findUnknown(name, object, standards, unknown);
            }
        }
    }
}
