package io.lockstep.python;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The configuration file of a Freqtrade strategy. Only the Python package parses it. */
public final class FreqtradeConfig {
    public static final String OPTION = "--freqtrade-config";
    public static final String HELP =
            "For a Freqtrade strategy: its config.json, with pairs, stake, wallet, fee and trading mode. Its exchange keys are not used.";

    /** A strategy reads the file of this name in its folder, if no other is given. */
    public static final String PACKAGED_NAME = "lockstep-freqtrade.json";

    private FreqtradeConfig() {}

    /** The configuration merged with the files that it includes, without keys, passwords and tokens. */
    public static byte[] withoutSecrets(Path file) throws IOException {
        final Process python = Python.start(Python.command("lockstep.freqtrade.config", file.toString()));
        final byte[] output = python.getInputStream().readAllBytes();
        if (python.onExit().join().exitValue() != 0) {
            throw new BotException(
                    output.length == 0 ? "cannot read " + file : new String(output, StandardCharsets.UTF_8).strip());
        }
        return output;
    }
}
