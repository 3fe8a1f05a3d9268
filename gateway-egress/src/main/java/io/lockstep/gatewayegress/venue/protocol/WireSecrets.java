package io.lockstep.gatewayegress.venue.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Redacts signatures, API keys, passphrases and listen keys for the wire journal. */
public final class WireSecrets {
    private static final String NAMES = "(signature|apiKey|listenKey|passphrase|sign)";
    private static final Pattern IN_JSON = Pattern.compile("\"" + NAMES + "\"(\\s*:\\s*)\"(?:[^\"\\\\]|\\\\.)*\"?");
    private static final Pattern IN_QUERY = Pattern.compile("\\b" + NAMES + "=[^&\\s\"]*");
    private static final String HIDDEN = "hidden";

    /** A shorter key is a name, "paper" say, and may stand in other words. */
    private static final int SHORTEST_KEY = 16;

    /** Earlier keys stay, because a late response can quote one. */
    private final List<String> apiKeys = new ArrayList<>();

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
            hidden = IN_JSON.matcher(hidden).replaceAll("\"$1\"$2\"" + HIDDEN + "\"");
            hidden = IN_QUERY.matcher(hidden).replaceAll("$1=" + HIDDEN);
        }
        return hidden;
    }
}
