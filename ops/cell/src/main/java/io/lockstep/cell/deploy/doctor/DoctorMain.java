package io.lockstep.cell.deploy.doctor;

import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep doctor}. */
@Command(
        name = "lockstep doctor",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Checks this machine's settings, addresses, secrets, ports, disk and shared memory, and compares its"
                        + " clock, settings and secrets with those of the running processes. It prints a remedy for each problem,"
                        + " and changes nothing. Run it on each machine, as the user of the processes.",
        footer = {
            "",
            "Exit codes: 0 no check failed (there may be warnings), 1 a check failed, 2 the deployment file is invalid."
        })
public final class DoctorMain extends DeploymentCommand {
    @Option(names = "--json", description = "Print the findings as JSON.")
    private boolean isJson;

    public static void main(String[] args) {
        System.exit(new CommandLine(new DoctorMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final Findings findings = Doctor.examine(cells(), true);
        if (isJson) {
            print(JsonOutput.of(Map.of("findings", findings.all())));
        } else {
            findings.print(Findings.Level.OK, this::print);
        }
        return findings.hasFailure() ? 1 : 0;
    }
}
