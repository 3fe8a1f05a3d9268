package io.lockstep.codecs;

import io.lockstep.codecs.snapshot.Role;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The identities that may connect to a cell: a private file with one line each, {@code <name> <role> <secret in hex>}. Members have
 * all lines; a client needs only its own. During a rotation a name has several lines, and the last is the newest.
 */
public final class Principals {
    /** One who may speak. The secret is shared, not copied: nobody changes it. */
    public static final class Principal {
        private final String name;
        private final Role role;
        private final byte[] secret;

        /** Cached, because a leader's engine thread compares each session with it every second. */
        private volatile String fingerprint = "";

        public Principal(String name, Role role, byte[] secret) {
            this.name = name;
            this.role = role;
            this.secret = secret;
        }

        public String name() {
            return name;
        }

        public Role role() {
            return role;
        }

        public byte[] secret() {
            return secret;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Principal that
                    && name.equals(that.name)
                    && role == that.role
                    && MessageDigest.isEqual(secret, that.secret);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        @Override
        public String toString() {
            return role + ":" + name;
        }

        /** What the log has of it: the deterministic identity of its sessions. */
        public byte[] encoded() {
            return (role + ":" + name).getBytes(StandardCharsets.US_ASCII);
        }

        /** Identifies the secret without revealing it. */
        public String fingerprint() {
            if (fingerprint.isEmpty()) {
                final byte[] digest = Handshake.answer(role + ":" + name, secret, FINGERPRINT_CHALLENGE);
                fingerprint = HexFormat.of().formatHex(digest, 0, FINGERPRINT_LENGTH);
            }
            return fingerprint;
        }

        /** Lets members find the sessions of a revoked secret. Names contain no space. */
        public byte[] encodedWithFingerprint() {
            return (role + ":" + name + " " + fingerprint()).getBytes(StandardCharsets.US_ASCII);
        }
    }

    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final String BOT_PREFIX = "bot-";
    private static final int MIN_SECRET_LENGTH = 16;
    private static final int SECRET_LENGTH = 32;
    private static final int MAX_NAME_LENGTH = 32;
    private static final int FINGERPRINT_LENGTH = 4;
    private static final byte[] FINGERPRINT_CHALLENGE = {};

    private final Map<String, List<Principal>> byName = new TreeMap<>();

    private Principals() {}

    /**
     * Reads a file, or all files of a directory whose names consist of letters, digits and hyphens.
     *
     * @throws IOException that says what is wrong with it, and never shows a secret
     */
    public static Principals read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException("cannot read the principals file " + file
                    + ": copy it from another member, or for a new cell make one with" + " lockstep principals "
                    + file);
        }
        final Principals principals = new Principals();
        for (final Path each : Files.isDirectory(file) ? filesIn(file) : List.of(file)) {
            SecretFiles.requirePrivate(each, "600");
            principals.addAll(lines(each), each.toString());
        }
        return principals;
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            // An editor's backup file would keep a revoked secret valid.
            return files.filter(file -> String.valueOf(file.getFileName()).matches("[\\w-]+"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }

    /** @param origin where the lines come from, for errors */
    public static Principals parse(List<String> lines, String origin) throws IOException {
        final Principals principals = new Principals();
        principals.addAll(lines, origin);
        return principals;
    }

    private void addAll(List<String> lines, String origin) throws IOException {
        int lineNumber = 0;
        for (String line : lines) {
            lineNumber++;
            if (!line.isBlank() && !line.startsWith("#")) {
                add(SPACES.split(line.strip()), origin + " line " + lineNumber);
            }
        }
    }

    private static List<String> lines(Path file) throws IOException {
        try {
            return Files.readAllLines(file);
        } catch (CharacterCodingException e) {
            throw new IOException(file + " is not UTF-8 text, so it is not a principals file", e);
        }
    }

    private void add(String[] words, String where) throws IOException {
        try {
            final Principal principal = new Principal(
                    words[0], Role.valueOf(words[1]), HexFormat.of().parseHex(words[2]));
            if (principal.secret().length < MIN_SECRET_LENGTH) {
                throw new IOException(where + ": the secret is too short; it must have at least 32 hex digits");
            }
            if (principal.role() == Role.BOT && !isBotName(principal.name())) {
                throw new IOException(where + ": " + botNameRule(principal.name()));
            }
            byName.computeIfAbsent(principal.name(), _ -> new ArrayList<>()).add(principal);
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(where + ": expected <name> <role> <secret in hex>");
        }
    }

    /** Writes a file with new secrets for these names; the role follows the name. */
    public static void create(Path file, List<String> names) throws IOException {

        final List<String> lines = new ArrayList<>();
        lines.add(
                "# <name> <role> <secret in hex>: the identities that may connect to the cell. Keep this file private.");
        for (String name : names) {
            lines.add(lineWithNewSecret(name, roleOf(name)));
        }
        SecretFiles.createPrivate(file);
        DurableFiles.forceCreated(Files.write(file, lines));
    }

    /** Appends in place, so that a container that has mounted the file sees the new line. */
    public static void append(Path file, String name) throws IOException {
        DurableFiles.append(
                file, ("\n" + lineWithNewSecret(name, roleOf(name)) + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    static String lineWithNewSecret(String name, Role role) {
        final byte[] secret = new byte[SECRET_LENGTH];
        new SecureRandom().nextBytes(secret);
        return name + " " + role + " " + HexFormat.of().formatHex(secret);
    }

    /** The log cuts a longer name, which could then name another bot. */
    private static boolean isBotName(String name) {
        return name.startsWith(BOT_PREFIX) && name.length() > BOT_PREFIX.length() && name.length() <= MAX_NAME_LENGTH;
    }

    private static String botNameRule(String name) {
        return "a bot's principal must be named bot-NAME after its bot, in at most " + MAX_NAME_LENGTH
                + " characters, but is \"" + name + '"';
    }

    /** Whether a principal's name is {@code bot-} and this bot's name, in any case. */
    public static boolean isOfBot(String principal, String bot) {
        return principal.length() == BOT_PREFIX.length() + bot.length()
                && principal.startsWith(BOT_PREFIX)
                && principal.regionMatches(true, BOT_PREFIX.length(), bot, 0, bot.length());
    }

    /**
     * The bot's own principal if there is one, and otherwise the given operator.
     *
     * @throws IOException if neither exists
     */
    public Principal requireForBot(String bot, String operator) throws IOException {
        for (final String name : names()) {
            if (isOfBot(name, bot) && require(name).role() == Role.BOT) {
                return require(name);
            }
        }
        final Principal fallback = find(operator);
        if (fallback == null || fallback.role() != Role.OPERATOR) {
            throw new IOException("the bot " + bot + " needs the principal " + BOT_PREFIX + bot
                    + ", or an operator in the setting principal, but that is \"" + operator
                    + "\" and the principals file has " + names());
        }
        return fallback;
    }

    private static Role roleOf(String name) {
        if (name.startsWith("bot") && !isBotName(name)) {
            throw new IllegalArgumentException(botNameRule(name));
        }
        for (Role role : Role.values()) {
            if (name.startsWith(role.name().toLowerCase(java.util.Locale.ROOT))) {
                return role;
            }
        }
        throw new IllegalArgumentException(
                "a principal's name must begin with its role (member, feed, gateway, operator, reader, risk or bot), but is \""
                        + name + "\". Use a name such as operator-" + name);
    }

    /** All names in the file. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** One entry for each secret. */
    public List<Principal> all() {
        return byName.values().stream().flatMap(List::stream).toList();
    }

    /** With its newest secret; null for a name that is not in the file. */
    public @Nullable Principal find(String name) {
        final List<Principal> secrets = byName.get(name);
        return secrets == null ? null : secrets.getLast();
    }

    /** Whether the file has the secret of a principal that was encoded with its fingerprint. */
    public boolean accepts(byte[] encodedPrincipal) {
        final byte[] encoded = CellIdentity.removeFrom(encodedPrincipal);
        return all().stream().anyMatch(principal -> Arrays.equals(principal.encodedWithFingerprint(), encoded));
    }

    public static boolean hasFingerprint(byte[] encodedPrincipal) {
        return new String(encodedPrincipal, StandardCharsets.US_ASCII).contains(" ");
    }

    /** @throws IOException for a name that is not in the file */
    public Principal require(String name) throws IOException {
        final Principal principal = find(name);
        if (principal == null) {
            throw new IOException("no principal " + name + " in the principals file. Use one of " + byName.keySet());
        }
        return principal;
    }

    /** The role in a principal as the log has it; null where it has none. */
    public static @Nullable Role role(byte[] encodedPrincipal) {
        final String text = new String(encodedPrincipal, StandardCharsets.US_ASCII);
        final int colon = text.indexOf(':');
        for (Role role : Role.values()) {
            if (colon > 0 && role.name().equals(text.substring(0, colon))) {
                return role;
            }
        }
        return null;
    }

    /** The name in a principal as the log has it; cut to what a message has room for. */
    public static String name(byte[] encodedPrincipal) {
        final String text = new String(encodedPrincipal, StandardCharsets.US_ASCII);
        final String name = text.substring(text.indexOf(':') + 1).split(" ", -1)[0];
        return name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()));
    }
}
