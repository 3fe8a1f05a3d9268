package io.lockstep.cell.deploy.up;

import picocli.CommandLine.Option;

/** For containers, where the runner has its own. */
public final class SeparateRunnerOption {
    @Option(
            names = "--separate-runner",
            defaultValue = "${env:LOCKSTEP_SEPARATE_RUNNER:-false}",
            description =
                    "The bot runner is started elsewhere, without access to this user's files (default: $LOCKSTEP_SEPARATE_RUNNER).")
    private boolean isSet;

    public boolean isSet() {
        return isSet;
    }
}
