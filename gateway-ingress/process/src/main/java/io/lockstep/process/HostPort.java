package io.lockstep.process;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where something listens, as settings say it: {@code venue.test:80}, {@code 10.0.0.1:20000}, {@code [::1]:20000}.
 *
 * @param host an IPv6 address is in brackets
 */
public record HostPort(String host, int port) {
    private static final Pattern TEXT = Pattern.compile("([^:\\[\\]]+|\\[[0-9A-Fa-f:.]+(?:%[\\w.-]+)?]):([0-9]{1,5})");

    /**
     * Reads one.
     *
     * @param setting where it stands
     * @throws IllegalArgumentException that names the setting
     */
    public static HostPort parse(String setting, String text) {
        final Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    setting + " must be host:port, with an IPv6 address in brackets, but is " + text);
        }
        return new HostPort(matcher.group(1), Integer.parseInt(matcher.group(2)));
    }

    /** A host alone, as it stands before a port. */
    public static String bracketed(String host) {
        return host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /** The same host at a port that is so much higher. */
    public HostPort plus(int offset) {
        return new HostPort(host, port + offset);
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
