package io.lockstep.cell;

import io.lockstep.cli.Subcommand;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The class path of members, gateways and feeds, without dashboard, backtester, paper venue and connectors. The launcher passes it
 * in the environment. Without the launcher, as in an IDE, it is this JVM's own class path.
 *
 * @param aotCache empty if there is no valid one
 */
public record CoreClassPath(String entries, String aotCache) {
    public static final CoreClassPath CURRENT = of(System.getenv());

    public static final String AOT_CACHE_OPTION = "-XX:AOTCache=";

    static CoreClassPath of(Map<String, String> environment) {
        return new CoreClassPath(
                environment.getOrDefault("LOCKSTEP_CORE_CLASSPATH", System.getProperty("java.class.path")),
                environment.getOrDefault("LOCKSTEP_CORE_AOT_CACHE", ""));
    }

    /** Whether the launcher runs this program on the core class path. */
    public static boolean runs(String mainClass) {
        return Subcommand.all().stream().anyMatch(each -> each.isCore() && mainClass.equals(each.mainClass()));
    }

    /** The class path for a child process: the core for the programs that run on it, otherwise this JVM's. */
    public String forProgram(String mainClass) {
        return runs(mainClass) ? entries : System.getProperty("java.class.path");
    }

    /** Gives JVM options the core's AOT cache instead of any other. It is valid for every class path of the launcher. */
    public List<String> withAotCache(List<String> options) {
        return Stream.concat(
                        aotCache.isEmpty() ? Stream.empty() : Stream.of("-Xlog:aot=off", AOT_CACHE_OPTION + aotCache),
                        options.stream().filter(option -> !option.startsWith(AOT_CACHE_OPTION)))
                .toList();
    }
}
