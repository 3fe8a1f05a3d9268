package io.lockstep.lint;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone and NullAway on source files of built modules. Both are on this JVM's class path, so they are loaded once. Maven
 * would load them again for each compilation, which takes longer than most analyses.
 */
public final class JavaLint {
    private static final String CHECK_OPTIONS = String.join(
            " ",
            "-Xep:EnumOrdinal:OFF",
            "-Xep:FutureReturnValueIgnored:OFF",
            "-Xep:StringSplitter:OFF",
            "-Xep:MissingSummary:OFF",
            "-Xep:NullAway:ERROR",
            "-XepOpt:NullAway:OnlyNullMarked=true",
            "-XepOpt:NullAway:JSpecifyMode=true");

    private static final List<String> OPTIONS = List.of(
            "-Werror",
            "-proc:none",
            "-XDcompilePolicy=simple",
            "-XDaddTypeAnnotationsToSymbol=true",
            "--should-stop=ifError=FLOW",
            "--should-stop=ifNoError=FLOW"); // writes no class files

    enum Checks {
        ALL(""),
        /** For unchanged source, whose callees may have become nullable. */
        NULLNESS("-XepDisableAllChecks ");

        private final String pluginOption;

        Checks(String selection) {
            pluginOption = "-Xplugin:ErrorProne " + selection + CHECK_OPTIONS;
        }
    }

    private JavaLint() {}

    /** The arguments are two files with one source path on each line: for all checks, and for NullAway alone. Exits with 1 if there is a finding. */
    public static void main(String[] arguments) throws IOException {
        final boolean isClean = check(Files.readAllLines(Path.of(arguments[0])), Checks.ALL, System.out);
        final boolean isNullSafe = check(Files.readAllLines(Path.of(arguments[1])), Checks.NULLNESS, System.out);
        System.exit(isClean && isNullSafe ? 0 : 1);
    }

    static boolean check(List<String> files, Checks checks, OutputStream findings) throws IOException {
        final Map<String, List<String>> filesByRoot = files.stream()
                .filter(file -> !file.isEmpty())
                .collect(Collectors.groupingBy(
                        file -> file.replaceFirst("(/src/(main|test))/java/.*", "$1"),
                        TreeMap::new,
                        Collectors.toList()));
        boolean isClean = true;
        for (final Map.Entry<String, List<String>> root : filesByRoot.entrySet()) {
            final List<String> arguments = new ArrayList<>(OPTIONS);
            arguments.add(checks.pluginOption);
            arguments.addAll(List.of(
                    "-cp", classPath(Path.of(root.getKey(), "../../target").normalize())));
            // Only this JVM's copy of the tools is used, and no other sources are read.
            arguments.addAll(List.of("-processorpath", "", "-sourcepath", ""));
            arguments.addAll(root.getValue());
            isClean &=
                    ToolProvider.getSystemJavaCompiler().run(null, findings, findings, arguments.toArray(String[]::new))
                            == 0;
        }
        return isClean;
    }

    private static String classPath(Path target) throws IOException {
        return String.join(
                File.pathSeparator,
                target.resolve("classes").toString(),
                target.resolve("test-classes").toString(),
                Files.readString(target.resolve("test-class-path.txt")));
    }
}
