package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigParseable;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A user's settings file, parsed but not resolved. If it has a section {@code deployment}, it may hold the sections of all processes.
 *
 * @param missingIncludes the names of included files that do not exist
 */
public record SettingsFile(Config content, List<String> missingIncludes) {
    private static final ScopedValue<Map<Path, SettingsFile>> SUBSTITUTES = ScopedValue.newInstance();

    /** @throws ConfigException if it is unreadable, malformed or beyond the {@link SettingsLimits}, or if a deployment includes a missing file */
    public static SettingsFile read(Path path) {
        final Path file = FirmFile.withoutCell(path);
        final String cell = FirmFile.cellOf(path);
        final SettingsFile substitute =
                SUBSTITUTES.orElse(Map.of()).get(file.toAbsolutePath().normalize());
        final SettingsFile whole = substitute != null ? substitute : readWhole(file, new SettingsLimits(file));
        return cell == null
                ? whole
                : new SettingsFile(FirmFile.project(whole.content, file, cell), whole.missingIncludes);
    }

    /** Runs a loader, for which {@link #read} returns these settings, whatever the whole file contains by now. */
    public <T> T inPlaceOf(Path file, Supplier<T> loader) {
        final Path key = FirmFile.withoutCell(file).toAbsolutePath().normalize();
        return ScopedValue.where(SUBSTITUTES, Map.of(key, this)).call(loader::get);
    }

    /** The absolute paths of a file, and of all files that it includes directly or indirectly. */
    public static List<Path> withIncludes(Path file) {
        final SettingsLimits limits = new SettingsLimits(file);
        readWhole(file, limits);
        return limits.files();
    }

    private static SettingsFile readWhole(Path file, SettingsLimits limits) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new ConfigException.Generic("cannot read the configuration file " + file);
        }
        final List<String> missing = new ArrayList<>();
        limits.addFile(file.toFile());
        final SettingsFile parsed;
        try {
            // The library resolves includes against the file's parent, which a bare file name does not have.
            parsed = new SettingsFile(
                    ConfigFactory.parseFile(
                            file.toAbsolutePath().toFile(),
                            ConfigParseOptions.defaults().setIncluder(new IncludeRecorder(null, missing, limits))),
                    missing);
            limits.checkDepth(parsed.content);
        } catch (StackOverflowError _) {
            throw limits.tooDeep();
        } catch (OutOfMemoryError _) {
            throw limits.tooLargeForHeap();
        }
        if (parsed.isDeployment() && !missing.isEmpty()) {
            throw new ConfigException.Generic(missingIncludeMessage(file, missing.getFirst()));
        }
        return parsed;
    }

    public static String missingIncludeMessage(Path file, String name) {
        return file + " includes \"" + name
                + "\", which does not exist. A relative path starts at the including file's directory";
    }

    /** The file if it is a deployment file, otherwise null. */
    public static @Nullable Path ifDeployment(@Nullable Path file) {
        return file != null && read(file).isDeployment() ? file : null;
    }

    public boolean isDeployment() {
        return content.root().containsKey(Deployment.SECTION);
    }

    /** The names in its section {@code cells}: see {@link FirmFile}. */
    public List<String> cells() {
        return FirmFile.cellNames(content);
    }

    /** The sections that it has, among those with a file in {@code ops/config}. */
    public List<String> sections() {
        return content.root().keySet().stream()
                .filter(ConfigFiles::isSection)
                .filter(name -> !isHelperKey(name))
                .sorted()
                .toList();
    }

    /** A file from before the section {@code network} can use that name for values of its own, to which substitutions refer. */
    private boolean isHelperKey(String name) {
        if (!name.equals(ExchangeNetwork.SECTION)) {
            return false;
        }
        final Set<String> settings = ConfigFiles.defaults(name).getObject(name).keySet();
        return ConfigFiles.referenced(content).contains(name)
                && !(content.root().get(name) instanceof ConfigObject own && settings.containsAll(own.keySet()));
    }

    /** Drops the sections of other processes, which may refer to environment variables that only those have. */
    Config forSection(String name) {
        Config own = cells().isEmpty() ? content : content.withoutPath(FirmFile.CELLS);
        if (isDeployment()) {
            for (final String section : sections()) {
                final boolean isKept = section.equals(name)
                        || section.equals(Deployment.SECTION)
                        || (section.equals(ExchangeNetwork.SECTION)
                                && ConfigFiles.referenced(content).contains(section));
                own = isKept ? own : own.withoutPath(section);
            }
        }
        return own;
    }

    /** A checksum of each section with the values that it refers to, which ignores comments, layout and order. */
    public Map<String, String> checksums() {
        final Map<String, String> checksums = new TreeMap<>();
        final Config resolved = resolvedWithinFile();
        for (final String section : sections()) {
            final CRC32C checksum = new CRC32C();
            Stream.of(content, resolved)
                    .map(each -> each.root().withOnlyKey(section).render(ConfigRenderOptions.concise()))
                    .distinct()
                    .forEach(text -> checksum.update(text.getBytes(StandardCharsets.UTF_8)));
            checksums.put(section, HexFormat.of().toHexDigits((int) checksum.getValue()));
        }
        return checksums;
    }

    private Config resolvedWithinFile() {
        try {
            return content.resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true));
        } catch (ConfigException _) {
            return content; // the process that loads the invalid section reports it
        }
    }

    /** Records missing includes, which HOCON skips silently, and counts the others towards the limits. */
    private record IncludeRecorder(@Nullable ConfigIncluder standard, List<String> missing, SettingsLimits limits)
            implements ConfigIncluder, ConfigIncluderFile {
        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return standard == null ? new IncludeRecorder(fallback, missing, limits) : this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            limits.addInclude();
            for (final String each : candidates(name)) {
                final ConfigParseable found = context.relativeTo(each);
                if (found != null && found.origin().filename() != null) {
                    limits.addFile(new File(found.origin().filename()));
                }
            }
            final ConfigObject included = Objects.requireNonNull(standard).include(context, name);
            final ConfigParseable file = context.relativeTo(name);
            if (included.isEmpty() && (file == null || file.origin().filename() == null)) {
                missing.add(name);
            }
            return included;
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File file) {
            limits.addInclude();
            candidates(file.getPath()).forEach(each -> limits.addFile(new File(each)));
            return ((ConfigIncluderFile) Objects.requireNonNull(standard)).includeFile(context, file);
        }

        /** A name without an extension includes the files of all three formats. */
        private static List<String> candidates(String name) {
            final List<String> extensions = List.of(".conf", ".json", ".properties");
            return extensions.stream().anyMatch(name::endsWith)
                    ? List.of(name)
                    : extensions.stream().map(extension -> name + extension).toList();
        }
    }
}
