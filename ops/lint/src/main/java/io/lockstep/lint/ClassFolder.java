package io.lockstep.lint;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The main or test classes of a module. Changed sources are compiled alone if their signatures and constants stay the same; otherwise
 * the whole folder is compiled. The oldest class therefore dates the last change of the folder's API, also after a build by Maven.
 */
final class ClassFolder {
    private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");

    private final Path output;

    /** By type: the path of a top-level class, without an extension. */
    private final Map<String, Path> sources = new HashMap<>();

    /** The compiler has printed the cause. */
    static final class CompilerError extends IOException {}

    ClassFolder(Path output, List<Path> sourceRoots) throws IOException {
        this.output = output;
        for (Path root : sourceRoots) {
            filesByType(root, ".java").forEach((type, files) -> sources.put(type, files.getFirst()));
        }
    }

    /** @param dependencies must be up to date */
    void update(List<ClassFolder> dependencies, List<Path> libraries) throws IOException {
        final String classPath = Stream.of(
                        Stream.of(output), dependencies.stream().map(each -> each.output), libraries.stream())
                .flatMap(paths -> paths.map(Path::toString))
                .collect(Collectors.joining(File.pathSeparator));
        final Map<String, List<Path>> classes = filesByType(output, ".class");
        final long apiTimeMs = apiTimeMs();
        final boolean isConsistent = sources.keySet().containsAll(classes.keySet())
                && dependencies.stream().allMatch(each -> each.apiTimeMs() <= apiTimeMs);
        if (!isConsistent || !compileChanged(classes, classPath)) {
            delete(classes.values());
            compile(sources.values(), classPath, output);
        }
    }

    private long apiTimeMs() {
        return sources.keySet().stream()
                .mapToLong(this::compiledAtMs)
                .filter(timeMs -> timeMs > 0)
                .min()
                .orElse(0);
    }

    /** Zero if the class is missing. */
    private long compiledAtMs(String type) {
        return output.resolve(type + ".class").toFile().lastModified();
    }

    /** Changes nothing, and returns false, if the API of an existing class has changed. */
    private boolean compileChanged(Map<String, List<Path>> classes, String classPath) throws IOException {
        final List<Path> changed = sources.entrySet().stream()
                .filter(source -> source.getValue().toFile().lastModified() >= compiledAtMs(source.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (changed.isEmpty()) {
            return true;
        }
        final Path staging = output.resolveSibling("changed-classes");
        delete(filesByType(staging, ".class").values());
        compile(changed, classPath, staging);
        final Map<String, List<Path>> compiled = filesByType(staging, ".class");
        final List<List<Path>> replaced = new ArrayList<>();
        for (Map.Entry<String, List<Path>> type : compiled.entrySet()) {
            final List<Path> before = classes.getOrDefault(type.getKey(), List.of());
            if (!before.isEmpty() && !api(before).equals(api(type.getValue()))) {
                return false;
            }
            replaced.add(before);
        }
        delete(replaced);
        for (Path file : compiled.values().stream().flatMap(List::stream).toList()) {
            final Path target = output.resolve(staging.relativize(file));
            Files.createDirectories(target.resolveSibling("."));
            Files.move(file, target);
        }
        return true;
    }

    /** Warnings are left to the Maven build. */
    private void compile(Collection<Path> files, String classPath, Path to) throws IOException {
        if (files.isEmpty()) {
            return;
        }
        System.out.println("Compiling " + files.size() + " of " + sources.size() + " files for "
                + Path.of("").toAbsolutePath().relativize(output));
        Files.createDirectories(to);
        final List<String> arguments = new ArrayList<>(List.of(
                "-g",
                "-nowarn",
                "-proc:none",
                "-implicit:none",
                "-encoding",
                "UTF-8",
                "-cp",
                classPath,
                "-d",
                to + ""));
        files.forEach(file -> arguments.add(file.toString()));
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new CompilerError();
        }
    }

    /** The class files without what other source files cannot depend on. */
    private static Set<ByteBuffer> api(List<Path> classFiles) throws IOException {
        final ClassFile format = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
        final ClassTransform withoutImplementation = ClassTransform.dropping(ClassFolder::isImplementation)
                .andThen(ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance)));
        final Set<ByteBuffer> api = new HashSet<>();
        for (Path file : classFiles) {
            if (!LOCAL_CLASS.matcher(file.toFile().getName()).find()) {
                api.add(ByteBuffer.wrap(format.transformClass(format.parse(file), withoutImplementation)));
            }
        }
        return api;
    }

    private static boolean isImplementation(ClassElement element) {
        return switch (element) {
            case FieldModel field -> isHidden(field.flags());
            case MethodModel method ->
                isHidden(method.flags()) || method.methodName().equalsString("<clinit>");
            case InnerClassesAttribute _, NestMembersAttribute _ -> true;
            default -> false;
        };
    }

    private static boolean isHidden(AccessFlags flags) {
        return flags.has(AccessFlag.PRIVATE) || flags.has(AccessFlag.SYNTHETIC);
    }

    private static Map<String, List<Path>> filesByType(Path root, String extension) throws IOException {
        if (!Files.isDirectory(root)) {
            return Map.of();
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(
                            file -> file.toString().endsWith(extension) && !file.endsWith("package-info" + extension))
                    .collect(Collectors.groupingBy(
                            file -> root.relativize(file).toString().split("[.$]", 2)[0]));
        }
    }

    private static void delete(Collection<List<Path>> groups) throws IOException {
        for (List<Path> files : groups) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }
}
