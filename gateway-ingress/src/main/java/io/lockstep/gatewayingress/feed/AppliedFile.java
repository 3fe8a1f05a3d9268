package io.lockstep.gatewayingress.feed;

import com.typesafe.config.ConfigException;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings on which a running process acts: those of its start, and then those that {@code apply} has confirmed. The derived file ends
 * with their checksums, so the order in which the files are copied does not matter. Thread-safe.
 *
 * <p>Without a derived file, the saved settings count: the user lists the instruments, and {@code apply} waits for a feed to publish them.
 */
public final class AppliedFile {
    public static final String CONFIRMED = "# Confirmed settings: ";

    private static final Logger LOG = LoggerFactory.getLogger(AppliedFile.class);

    private final Path file;
    private final Path whole;
    private final boolean isDerived;
    private Supplier<SettingsFile> saved;
    private SettingsFile settings;
    private String confirmed;
    private boolean isAwaited = true;

    public AppliedFile(Path file) {
        this.file = file;
        whole = FirmFile.withoutCell(file);
        saved = watch();
        settings = saved.get();
        isDerived = settings.isDeployment()
                && !ExchangeList.in(ConfigFiles.loadPartly("trading", file)).isEmpty();
        confirmed = isDerived ? lastConfirmation() : "";
    }

    /** Runs the parser again only when the settings have changed. */
    public static <T> Supplier<T> of(Path file, Supplier<T> parser) {
        final AppliedFile applied = new AppliedFile(file);
        final Map<SettingsFile, T> parsed = new HashMap<>();
        return () -> {
            final SettingsFile current = applied.settings();
            parsed.keySet().retainAll(Set.of(current));
            return parsed.computeIfAbsent(current, _ -> current.inPlaceOf(file, parser));
        };
    }

    /** The last line of the derived file that confirms a deployment file as it is now. It is a comment, which older releases ignore. */
    public static String confirmation(Path file) {
        return CONFIRMED + SettingsFile.read(file).checksums() + "\n";
    }

    /** To be called every few seconds, because a later edit can overwrite the confirmed one. */
    public synchronized SettingsFile settings() {
        if (!isDerived) {
            return saved.get();
        }
        final String latest = lastConfirmation();
        final boolean isNew = !latest.isEmpty() && !latest.equals(confirmed);
        if (isNew) {
            confirmed = latest;
            saved = watch();
            isAwaited = true;
        }
        if (isAwaited && adoptIfConfirmed()) {
            isAwaited = false;
        } else if (isNew) {
            LOG.warn(
                    "{} differs from the last apply, and is ignored: copy it from that machine, or apply again", whole);
        }
        return settings;
    }

    private boolean adoptIfConfirmed() {
        try {
            final SettingsFile next = saved.get();
            final boolean isConfirmed = confirmed.equals(next.inPlaceOf(file, () -> confirmation(file)));
            settings = isConfirmed ? next : settings;
            return isConfirmed;
        } catch (ConfigException _) {
            return false; // the file is half saved
        }
    }

    private Supplier<SettingsFile> watch() {
        return new ChangedFile<>(whole, () -> SettingsFile.read(whole));
    }

    /** Empty while the derived file is being copied, and if an older release has written it. */
    private String lastConfirmation() {
        try {
            final String text = Files.readString(whole.resolveSibling(Deployment.DERIVED_FILE));
            return text.contains(CONFIRMED) && text.endsWith("\n") ? text.substring(text.lastIndexOf(CONFIRMED)) : "";
        } catch (IOException _) {
            return "";
        }
    }
}
