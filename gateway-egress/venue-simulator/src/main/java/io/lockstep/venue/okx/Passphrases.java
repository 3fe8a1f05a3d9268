package io.lockstep.venue.okx;

import java.util.Map;

/**
 * What accounts must say besides their signature, by API key; an account that is not listed may say anything.
 *
 * @param byApiKey nothing for logs
 */
record Passphrases(Map<String, String> byApiKey) {
    boolean isWrong(String apiKey, String passphrase) {
        final String right = byApiKey.get(apiKey);
        return right != null && !right.equals(passphrase);
    }

    @Override
    public String toString() {
        return "of " + byApiKey.size() + " accounts";
    }
}
