package io.lockstep.cell.cost;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep cost}. */
@Command(
        name = "lockstep cost",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Estimates the daily and monthly AWS cost of an environment, and compares it with its budget."
                + " It uses the sizes that OpenTofu uses, and a dated price table.",
        footer = {
            "",
            "Exit codes: 0 within the budget or without one, 1 a category is over budget, 2 invalid profile or prices.",
            "Assumptions and omissions: ops/docs/operations/aws.md"
        })
public final class CostMain implements Callable<Integer> {
    @Parameters(
            paramLabel = "ENV",
            description = "test, dev, staging, prod, small, or a file like those in ops/terraform/profiles.")
    private String profile = "";

    @Option(
            names = "--prices",
            paramLabel = "FILE",
            description = "The price table (default: ops/terraform/prices.conf).")
    private @Nullable Path prices;

    @Option(names = "--json", description = "Print a JSON object.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private final Path terraform;

    public CostMain() {
        this(Path.of(System.getProperty("lockstep.home", "."), "ops", "terraform"));
    }

    CostMain(Path terraform) {
        this.terraform = terraform;
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new CostMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            final Config table = read(prices == null ? terraform.resolve("prices.conf") : prices);
            final CostEstimate estimate = CostModel.estimate(read(profileFile()), table);
            print(CostReport.of(profile, table.getString("date"), table.getString("region"), estimate));
            return estimate.isWithinBudget() ? 0 : 1;
        } catch (IOException | ConfigException e) {
            spec.commandLine().getErr().println("lockstep cost: " + e.getMessage());
            return 2;
        }
    }

    private Path profileFile() throws IOException {
        final Path named = terraform.resolve("profiles").resolve(profile + ".json");
        if (Files.isRegularFile(named)) {
            return named;
        } else if (Files.isRegularFile(Path.of(profile))) {
            return Path.of(profile);
        }
        throw new IOException("ENV must be test, dev, staging, prod, small or a file, but is \"" + profile + "\"");
    }

    private static Config read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("cannot read the file " + file);
        }
        return SettingsFile.read(file).content().resolve();
    }

    private void print(CostReport report) throws IOException {
        final PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(new ObjectMapper()
                    .enable(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN)
                    .writeValueAsString(report));
        } else {
            out.print(report.text());
        }
        out.flush();
    }
}
