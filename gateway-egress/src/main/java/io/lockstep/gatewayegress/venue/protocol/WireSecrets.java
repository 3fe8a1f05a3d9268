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

    /** A shorter key is a name, "paper" say, and may stand in other words. */
    private static final int SHORTEST_KEY = 16;

    /** Earlier keys stay, because a late response can quote one. */
    private final List<String> apiKeys = new ArrayList<>();

    private final Matcher inJson = IN_JSON.matcher("");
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
        String hidden = text;
        for (int i = 0; i < apiKeys.size(); i++) {
            hidden = hidden.replace(apiKeys.get(i), HIDDEN);
        }
        if (hidden.contains("sign") || hidden.contains("apiKey") || hidden.contains("listenKey")) {
            hidden = hideInJson(hidden);
            if (hidden.indexOf('=') >= 0) {
                hidden = IN_QUERY.matcher(hidden).replaceAll("$1=" + HIDDEN);
            }
        }
        return hidden;
    }

    /** Every signed order passes through here, so the matcher and the buffer are reused. */
    private String hideInJson(String text) {
        redacted.setLength(0);
        inJson.reset(text);
        int copied = 0;
        while (inJson.find()) {
            redacted.append(text, copied, inJson.end(2))
                    .append('"')
                    .append(HIDDEN)
                    .append('"');
            copied = inJson.end();
        }
        return copied == 0 ? text : redacted.append(text, copied, text.length()).toString();
    }
}
