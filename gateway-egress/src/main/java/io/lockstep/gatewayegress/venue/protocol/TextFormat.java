package io.lockstep.gatewayegress.venue.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A regular expression that validates a field of every order's messages, and so reuses its matcher. Thread-safe. */
public final class TextFormat {
    private final Matcher matcher;

    public TextFormat(String regex) {
        matcher = Pattern.compile(regex).matcher("");
    }

    public synchronized boolean matches(String text) {
        return matcher.reset(text).matches();
    }
}
