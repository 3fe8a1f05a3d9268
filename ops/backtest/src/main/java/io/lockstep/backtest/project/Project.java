package io.lockstep.backtest.project;

import io.lockstep.codecs.Release;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of a new strategy project.
 *
 * @param kind the strategy's name in a cell file
 */
record Project(String className, String kind, Template template) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9]*(-[A-Za-z0-9]+)*");

    /** @param name as {@code dip-buyer} or {@code DipBuyer} */
    static Project named(String name, Template template) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name
                    + "' is not a valid strategy name: use letters from A to Z, digits and dashes, such as dip-buyer");
        }
        final String className = Arrays.stream(name.split("-"))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
        final String kind = StrategyKind.nameOf(className);
        final String problem = StrategyKind.problemOf(kind);
        if (problem != null) {
            throw new IllegalArgumentException("the strategy " + name + " " + problem);
        }
        final String code = (resource(template + "/Strategy.java") + resource(template + "/StrategyTest.java"))
                .replaceAll("(?s)/[*].*?[*]/|//[^\n]*|\"[^\"]*\"", "");
        if (Pattern.compile("\\b" + className + "\\b").matcher(code).find()) {
            throw new IllegalArgumentException(
                    "the template uses a class named " + className + ": choose another name");
        }
        return new Project(className, kind, template);
    }

    /** @param folder must be new or empty */
    void write(Path folder) throws IOException {
        if (Files.exists(folder)) {
            if (!Files.isDirectory(folder)) {
                throw new IOException(folder + " is a file: choose another project folder with --folder DIR");
            }
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                if (files.iterator().hasNext()) {
                    throw new IOException(folder + " is not empty: choose another project folder with --folder DIR");
                }
            }
        }
        final Map<Path, String> files = new LinkedHashMap<>();
        files.put(folder.resolve("pom.xml"), resource("pom.xml"));
        files.put(folder.resolve("README.md"), resource("README.md"));
        files.put(folder.resolve(".gitignore"), "target/\n");
        files.put(source(folder), resource(template + "/Strategy.java"));
        files.put(
                folder.resolve("src/test/java/strategies/" + className + "Test.java"),
                resource(template + "/StrategyTest.java"));
        for (final Map.Entry<Path, String> file : files.entrySet()) {
            Files.createDirectories(Objects.requireNonNull(file.getKey().getParent()));
            Files.writeString(
                    file.getKey(),
                    file.getValue()
                            .replace("CLASS_NAME", className)
                            .replace("KIND_NAME", kind)
                            .replace("API_ARTIFACT", template.api())
                            .replace(
                                    "NEXT_STEPS\n",
                                    template.nextSteps("DIR/target/" + kind + ".jar")
                                            .indent(4))
                            .replace("LOCKSTEP_VERSION", Release.VERSION));
        }
    }

    /** The strategy's source file. */
    Path source(Path folder) {
        return folder.resolve("src/main/java/strategies/" + className + ".java");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(Project.class.getResourceAsStream(name + ".txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
