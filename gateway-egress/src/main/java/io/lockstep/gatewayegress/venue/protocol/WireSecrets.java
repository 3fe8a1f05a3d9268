package io.lockstep.gatewayegress.venue.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Redacts signatures, API keys, passphrases and listen keys for the wire journal. Not thread-safe. */
public final class WireSecrets {
    private static final String NAMES = "(signature|apiKey|listenKey|passphrase|sign)";
    private static final Pattern IN_JSON = Pattern.compile("\"" + NAMES + "\"(\\s*:\\s*)\"(?:[^\"\\\\]++|\\\\.)*+\"?");
    private static final Pattern IN_QUERY = Pattern.compile("\\b" + NAMES + "=[^&\\s\"]*");
    private static final String HIDDEN = "hidden";

    /** A logon whose arguments have no names. */
    private static final String AUTH = "{\"op\":\"auth\",\"args\":[";

    /** A shorter key is a name, "paper" say, and may stand in other words. */
    private static final int SHORTEST_KEY = 16;

    /** Earlier keys stay, because a late response can quote one. */
    private final List<String> apiKeys = new ArrayList<>();

    private final Matcher inJson = IN_JSON.matcher("");
    private final StringBuilder withoutKeys = new StringBuilder();
    private final StringBuilder redacted = new StringBuilder();

    public WireSecrets(String apiKey) {
        add(apiKey);
    }

    void add(String apiKey) {
        if (apiKey.length() >= SHORTEST_KEY && !apiKeys.contains(apiKey)) {
            apiKeys.add(apiKey);
        }
    }

    public String hide(String text) {
        boolean mayHaveSecret = text.contains("sign") || text.contains("apiKey") || text.contains("listenKey");
        for (int i = 0; i < apiKeys.size() && !mayHaveSecret; i++) {
            mayHaveSecret = text.contains(apiKeys.get(i));
        }
        return mayHaveSecret ? hideInBuffer(text).toString() : text;
    }

    /** Like {@link #hide}, but without allocation for an order. The result is valid until the next call. */
    CharSequence hideInBuffer(CharSequence text) {
        withoutKeys.setLength(0);
        withoutKeys.append(text);
        if (withoutKeys.lastIndexOf(AUTH, 0) == 0) {
            return AUTH + "\"" + HIDDEN + "\"]}";
        }
        for (int i = 0; i < apiKeys.size(); i++) {
            final String key = apiKeys.get(i);
            for (int at = withoutKeys.indexOf(key); at >= 0; at = withoutKeys.indexOf(key, at + HIDDEN.length())) {
                withoutKeys.replace(at, at + key.length(), HIDDEN);
            }
        }
        if (withoutKeys.indexOf("sign") < 0
                && withoutKeys.indexOf("apiKey") < 0
                && withoutKeys.indexOf("listenKey") < 0) {
            return withoutKeys;
        }
        hideInJson();
        return redacted.indexOf("=") < 0 ? redacted : IN_QUERY.matcher(redacted).replaceAll("$1=" + HIDDEN);
    }

    private void hideInJson() {
        redacted.setLength(0);
        inJson.reset(withoutKeys);
        int copied = 0;
        while (inJson.find()) {
            redacted.append(withoutKeys, copied, inJson.end(2))
                    .append('"')
                    .append(HIDDEN)
                    .append('"');
            copied = inJson.end();
        }
        redacted.append(withoutKeys, copied, withoutKeys.length());
    }
}
