package io.lockstep.lint;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Brings the classes of an earlier Maven build up to date, for {@code ./lockstep test CLASS}. Maven would recompile a changed module and
 * every module that depends on it. The launcher runs this source file directly, so it uses only the JDK.
 */
public final class IncrementalBuild {
    private final Map<Path, ClassFolder> mainByModule = new HashMap<>();

    /** Compiles the tests of the modules in these directories, and what they depend on. Exits with 1 after a compiler error. */
    public static void main(String[] modules) throws IOException {
        final IncrementalBuild build = new IncrementalBuild();
        try {
            for (String module : modules) {
                build.updateTests(Path.of(module).toRealPath());
            }
        } catch (ClassFolder.CompilerError e) {
            System.exit(1);
        }
    }

    void updateTests(Path module) throws IOException {
        final List<ClassFolder> dependencies = new ArrayList<>(List.of(updateMain(module)));
        dependencies.addAll(updateDependencies(module));
        new ClassFolder(module.resolve("target/test-classes"), List.of(module.resolve("src/test/java")))
                .update(dependencies, libraries(module));
    }

    private ClassFolder updateMain(Path module) throws IOException {
        ClassFolder main = mainByModule.get(module);
        if (main == null) {
            final List<Path> sources = new ArrayList<>(List.of(module.resolve("src/main/java")));
            for (String generator : List.of("sbe", "jte", "annotations")) {
                sources.add(module.resolve("target/generated-sources").resolve(generator));
            }
            main = new ClassFolder(module.resolve("target/classes"), sources);
            main.update(updateDependencies(module), libraries(module));
            mainByModule.put(module, main);
        }
        return main;
    }

    private List<ClassFolder> updateDependencies(Path module) throws IOException {
        final List<ClassFolder> folders = new ArrayList<>();
        for (Path jar : classPath(module)) {
            if (isModule(jar)) {
                folders.add(updateMain(jar.resolveSibling("..").toRealPath()));
            }
        }
        return folders;
    }

    private static List<Path> libraries(Path module) throws IOException {
        return classPath(module).stream().filter(jar -> !isModule(jar)).toList();
    }

    private static boolean isModule(Path jar) {
        return Files.exists(jar.resolveSibling("../pom.xml"));
    }

    private static List<Path> classPath(Path module) throws IOException {
        return Files.readString(module.resolve("target/test-class-path.txt"))
                .replace(File.pathSeparatorChar, '\n')
                .lines()
                .map(Path::of)
                .toList();
    }
}
