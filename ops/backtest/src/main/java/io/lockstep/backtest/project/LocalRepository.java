package io.lockstep.backtest.project;

import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Installs the jars of an installed package into the local Maven repository, so that projects build without Lockstep's source tree.
 * Third-party jars are installed under a group of their own, because a jar's file name does not give its coordinates.
 */
record LocalRepository(Path root) {
    private static final String GROUP = "io.lockstep";
    private static final String BUNDLED = GROUP + ".bundled";
    private static final String OWN_SUFFIX = "-" + Release.VERSION + ".jar";
    private static final String API = "strategy-api";
    private static final String ENGINE = "state-machine";
    private static final String BACKTEST = "backtest";

    /** Maven's choice: the property {@code maven.repo.local}, the user's settings, or the default. */
    static LocalRepository ofUser(Path home, String mavenOptions) throws IOException {
        final Matcher option = Pattern.compile("-Dmaven\\.repo\\.local=(\\S+)").matcher(mavenOptions);
        if (option.find()) {
            return new LocalRepository(Path.of(option.group(1)));
        }
        final Path settings = home.resolve(".m2").resolve("settings.xml");
        final Matcher setting = Pattern.compile("<localRepository>\\s*([^<]+?)\\s*</localRepository>")
                .matcher(Files.isReadable(settings) ? Files.readString(settings).replaceAll("(?s)<!--.*?-->", "") : "");
        return new LocalRepository(
                setting.find()
                        ? Path.of(setting.group(1).replace("${user.home}", home.toString()))
                        : home.resolve(".m2").resolve("repository"));
    }

    /** @param jars the class path of a backtest */
    void install(List<Path> jars) throws IOException {
        final Map<String, Path> own = new TreeMap<>();
        final StringBuilder libraries = new StringBuilder();
        for (final Path jar : jars) {
            final String name = jar.getFileName().toString();
            final String artifact = name.replace(OWN_SUFFIX, "").replaceFirst("\\.jar$", "");
            if (List.of(API, ENGINE, BACKTEST).contains(artifact)) {
                own.put(artifact, jar);
            } else {
                install(BUNDLED, artifact, jar, "");
                libraries.append(dependency(BUNDLED, artifact));
            }
        }
        install(GROUP, API, require(own, API), "");
        install(GROUP, ENGINE, require(own, ENGINE), dependency(GROUP, API) + libraries);
        install(GROUP, BACKTEST, require(own, BACKTEST), dependency(GROUP, ENGINE));
    }

    /** @param directory of the installation, with their sources and Javadoc. The container image has none */
    void installDocumentation(Path directory) throws IOException {
        for (final String artifact : List.of(API, ENGINE, BACKTEST)) {
            for (final String classifier : List.of("sources", "javadoc")) {
                final String name = artifact + "-" + Release.VERSION + "-" + classifier + ".jar";
                if (Files.exists(directory.resolve(name))) {
                    copy(directory.resolve(name), folder(GROUP, artifact).resolve(name));
                }
            }
        }
    }

    private Path folder(String group, String artifact) throws IOException {
        return Files.createDirectories(
                root.resolve(group.replace('.', '/')).resolve(artifact).resolve(Release.VERSION));
    }

    private static void copy(Path jar, Path target) throws IOException {
        if (!Files.exists(target) || Files.mismatch(jar, target) >= 0) {
            Files.copy(jar, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static Path require(Map<String, Path> own, String artifact) throws IOException {
        final Path jar = own.get(artifact);
        if (jar == null) {
            throw new IOException("this installation lacks " + artifact + OWN_SUFFIX + ": install the package again");
        }
        return jar;
    }

    private static String coordinates(String group, String artifact) {
        return "<groupId>" + group + "</groupId><artifactId>" + artifact + "</artifactId><version>" + Release.VERSION
                + "</version>";
    }

    private static String dependency(String group, String artifact) {
        return "    <dependency>" + coordinates(group, artifact) + "</dependency>\n";
    }

    private void install(String group, String artifact, Path jar, String dependencies) throws IOException {
        final Path folder = folder(group, artifact);
        copy(jar, folder.resolve(artifact + OWN_SUFFIX));
        Files.writeString(folder.resolve(artifact + "-" + Release.VERSION + ".pom"), """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              %s
              <dependencies>
            %s  </dependencies>
            </project>
            """.formatted(
                        coordinates(group, artifact), dependencies));
    }
}
