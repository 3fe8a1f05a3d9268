package io.lockstep.bots.runner;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How to start {@code lockstep bot} with the runner's JVM options. */
record BotJvm(List<String> command, Map<String, String> environment) {
    private static final Pattern INHERITED_OPTION = Pattern.compile(
            "(--add-opens|--sun-misc|--enable-native-access|-Xm[xsn]|-XX:[+-]Use|-XX:Tiered|-XX:(TrimNative|M..HeapFree)"
                    + "|-Djava\\.io\\.tmpdir=|-Dlockstep\\.(log|nap\\.millis)=).*");

    /** Through the launcher, because an upgrade removes this JVM's jars. Without one, as in an IDE, from this JVM's class path. */
    static BotJvm likeThisOne() {
        final List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(INHERITED_OPTION.asMatchPredicate())
                .toList();
        final String javaHome = System.getProperty("java.home");
        final String home = System.getProperty("lockstep.home", "");
        if (home.isEmpty()) {
            return new BotJvm(
                    Stream.of(
                                    List.of(Path.of(javaHome, "bin", "java").toString()),
                                    options,
                                    List.of("io.lockstep.bots.BotMain"))
                            .flatMap(List::stream)
                            .toList(),
                    Map.of("CLASSPATH", System.getProperty("java.class.path")));
        }
        final Path packaged = Path.of(home, "bin", "lockstep");
        return new BotJvm(
                List.of((Files.exists(packaged) ? packaged : Path.of(home, "lockstep")).toString(), "bot"),
                Map.of(
                        "JAVA_HOME",
                        javaHome,
                        "LOCKSTEP_JAVA_OPTIONS",
                        String.join(" ", options),
                        "LOCKSTEP_LOG",
                        System.getProperty("lockstep.log", "WARN"),
                        "LOCKSTEP_CLASS_ARCHIVES",
                        System.getenv().getOrDefault("LOCKSTEP_CLASS_ARCHIVES", ""),
                        "LOCKSTEP_NO_BUILD",
                        "1",
                        "LOCKSTEP_CONFIG",
                        "/dev/null")); // otherwise the launcher would find a deployment file
    }
}
