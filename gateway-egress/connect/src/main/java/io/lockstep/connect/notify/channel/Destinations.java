package io.lockstep.connect.notify.channel;

import io.lockstep.connect.endpoint.Section;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Creates the destinations from the section {@code notify}. */
public final class Destinations {
    /**
     * A kind of channel.
     *
     * @param enablingSetting the channel is enabled if this is not empty; {@code to} lists recipients
     */
    private record Type(String name, String enablingSetting, BiFunction<Section, String, Channel> factory) {}

    private static final String RECIPIENTS = "to";
    private static final List<Type> TYPES = List.of(
            new Type("email", RECIPIENTS, EmailChannel::new),
            new Type("telegram", "chat-id", (section, _) -> new TelegramChannel(section)),
            new Type("slack", "url", (section, _) -> new SlackChannel(section)),
            new Type("ntfy", "topic", (section, _) -> new NtfyChannel(section)),
            new Type("sms", RECIPIENTS, TwilioChannel::new),
            new Type("webhook", "url", (section, _) -> new WebhookChannel(section)));

    private Destinations() {}

    public static List<Destination> of(Section notify) {
        final List<Destination> all = new ArrayList<>();
        final Set<String> names = new HashSet<>(Set.of("heartbeat"));
        final Set<String> inherited = new HashSet<>();
        for (final Section own : notify.sections("more-channels")) {
            final String name = own.text("name", "[a-z0-9-]{1,32}", "1 to 32 lowercase letters, digits and hyphens");
            if (!names.add(name) || TYPES.stream().anyMatch(type -> type.name().equals(name))) {
                throw own.invalid("name", "must differ from the names of all other channels, but is " + name);
            }
            final Type type = type(own);
            inherited.add(type.name());
            final Section section = own.withDefaults(notify.section(type.name()).config(), "name", "type");
            if (!isEnabled(type, section)) {
                throw section.invalid(type.enablingSetting(), "is required for this channel");
            }
            all.addAll(create(name, type, section));
        }
        final List<Destination> standard = new ArrayList<>();
        for (final Type type : TYPES) {
            final Section section = notify.section(type.name());
            if (isEnabled(type, section)) {
                standard.addAll(create(type.name(), type, section));
            } else if (!inherited.contains(type.name())) {
                rejectIncomplete(type, section);
            }
        }
        all.addAll(0, standard);
        return List.copyOf(all);
    }

    /** A channel with credentials but without a recipient would silently send nothing. */
    private static void rejectIncomplete(Type type, Section section) {
        for (final String name : List.of("host", "token", "auth-token", "secret")) {
            if (!section.text(name).isEmpty()) {
                throw section.invalid(type.enablingSetting(), "is required, because " + name + " is set");
            }
        }
    }

    private static Type type(Section section) {
        final List<String> names = TYPES.stream().map(Type::name).toList();
        final String name = section.text("type", String.join("|", names), "one of " + String.join(", ", names));
        return TYPES.get(names.indexOf(name));
    }

    private static boolean isEnabled(Type type, Section section) {
        return !section.list(type.enablingSetting()).isEmpty();
    }

    private static List<Destination> create(String name, Type type, Section section) {
        final List<String> recipients =
                type.enablingSetting().equals(RECIPIENTS) ? section.list(RECIPIENTS) : List.of("");
        return recipients.stream()
                .map(to -> new Destination(name, type.name(), to, type.factory().apply(section, to), section))
                .toList();
    }

    /** Null if its URL is not set. */
    public static @Nullable Destination heartbeat(Section section) {
        return section.text("url").isEmpty()
                ? null
                : new Destination("heartbeat", "heartbeat", "", new HeartbeatChannel(section), section);
    }
}
