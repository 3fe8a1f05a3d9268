package io.lockstep.mutation;

import java.util.HashMap;
import org.pitest.mutationtest.build.MutationGrouperFactory;
import org.pitest.mutationtest.commandline.OptionsParser;
import org.pitest.mutationtest.commandline.ParseResult;
import org.pitest.mutationtest.commandline.PluginFilter;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.statistics.MutationStatistics;
import org.pitest.mutationtest.tooling.AnalysisResult;
import org.pitest.mutationtest.tooling.EntryPoint;

/** PIT's command line with a {@link RandomSample}, which PIT does not load as a plugin. */
public final class MutationMain {
    private static final int MIN_KILLED_PERCENT = 85;

    private MutationMain() {}

    public static void main(String[] args) throws Exception {
        final PluginServices plugins = PluginServices.makeForContextLoader();
        final ParseResult parsed = new OptionsParser(new PluginFilter(plugins)).parse(args);
        if (!parsed.isOk()) {
            throw new IllegalArgumentException(parsed.getErrorMessage().orElseThrow());
        }
        final RandomSample sample = new RandomSample();
        final SettingsFactory settings = new SettingsFactory(parsed.getOptions(), plugins) {
            @Override
            public MutationGrouperFactory getMutationGrouper() {
                return sample;
            }
        };
        final AnalysisResult result = new EntryPoint().execute(null, parsed.getOptions(), settings, new HashMap<>());
        if (result.getError().isPresent()) {
            throw result.getError().get();
        }
        final MutationStatistics score = result.getStatistics().orElseThrow().getMutationStatistics();
        final long killed = score.getTotalDetectedMutations();
        final long total = score.getTotalMutations();
        System.out.printf("The tests killed %d of %d mutants, and must kill %d%%%n", killed, total, MIN_KILLED_PERCENT);
        System.exit(100 * killed >= MIN_KILLED_PERCENT * total ? 0 : 1);
    }
}
