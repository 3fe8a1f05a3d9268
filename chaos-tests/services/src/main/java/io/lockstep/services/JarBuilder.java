package io.lockstep.services;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles a folder of Java sources with the JDK's own compiler, against the classes that this process runs with. */
public final class JarBuilder {
    private static final String SOURCE = ".java";

    private JarBuilder() {}

    /**
     * Compiles all sources below a folder.
     *
     * @param classPath in front of this process's own; may be empty
     * @throws IllegalArgumentException with what the compiler says
     */
    public static void compile(Path sources, Path classes, List<Path> classPath) throws IOException {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IllegalStateException("this Java has no compiler: install a JDK, for example Eclipse Temurin");
        }
        final List<Path> files = files(sources).stream()
                .filter(file -> file.toString().endsWith(SOURCE))
                .toList();
        if (files.isEmpty()) {
            throw new IllegalArgumentException("there is no Java source below " + sources);
        }
        final List<String> path = new ArrayList<>();
        classPath.forEach(entry -> path.add(entry.toString()));
        path.add(System.getProperty("java.class.path"));
        Files.createDirectories(classes);
        final StringWriter said = new StringWriter();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, Locale.ROOT, null)) {
            final boolean isGood = compiler.getTask(
                            said,
                            manager,
                            null,
                            List.of(
                                    "-proc:none",
                                    "-implicit:none",
                                    "-d",
                                    classes.toString(),
                                    "-cp",
                                    String.join(File.pathSeparator, path)),
                            null,
                            manager.getJavaFileObjectsFromPaths(files))
                    .call();
            if (!isGood) {
                throw new IllegalArgumentException(
                        "the strategy does not compile:\n" + said.toString().strip());
            }
        }
    }

    /** Compiles one class into {@code NAME.jar} in a directory, and returns that jar. */
    public static Path build(String className, String source, Path directory) throws IOException {
        final Path sources = Files.createDirectories(directory.resolve(className + "-sources"));
        final Path classes = directory.resolve(className + "-classes");
        final Path jar = directory.resolve(className + ".jar");
        Files.writeString(sources.resolve(className + SOURCE), source);
        compile(sources, classes, List.of());
        pack(classes, jar);
        return jar;
    }

    /** Packs a folder of classes. */
    public static void pack(Path classes, Path jar) throws IOException {
        final Path parent = jar.toAbsolutePath().getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        try (OutputStream out = Files.newOutputStream(jar);
                JarOutputStream entries = new JarOutputStream(out)) {
            for (final Path file : files(classes)) {
                entries.putNextEntry(
                        new JarEntry(classes.relativize(file).toString().replace('\\', '/')));
                Files.copy(file, entries);
                entries.closeEntry();
            }
        }
    }

    /** All regular files below a folder, in the order of their names. */
    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IllegalArgumentException("there is no directory " + folder);
        }
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
