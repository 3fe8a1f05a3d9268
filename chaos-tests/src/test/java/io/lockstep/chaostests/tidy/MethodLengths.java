package io.lockstep.chaostests.tidy;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** How many lines each method has, from its first annotation to its last brace: as the compiler reads it. */
final class MethodLengths {
    private MethodLengths() {}

    /** Is told of each method. */
    private interface Found {
        void on(Path file, String name, int length);
    }

    private static void scan(Collection<Path> paths, Found found) throws IOException {
        parse(
                paths,
                (unit, positions) ->
                        new Scanner(positions, Path.of(unit.getSourceFile().toUri()), found).scan(unit, unit));
    }

    /** All in one task: a compiler takes longer to begin than to read a file. */
    static void parse(Collection<Path> paths, BiConsumer<CompilationUnitTree, SourcePositions> reader)
            throws IOException {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            final JavacTask task = (JavacTask) compiler.getTask(
                    null,
                    files,
                    diagnostic -> {},
                    List.of("-proc:none"),
                    null,
                    files.getJavaFileObjectsFromPaths(paths));
            final SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (final CompilationUnitTree unit : task.parse()) {
                reader.accept(unit, positions);
            }
        }
    }

    private static final class Scanner extends TreeScanner<@Nullable Void, CompilationUnitTree> {
        private final SourcePositions positions;
        private final Deque<String> classes = new ArrayDeque<>();
        private final Path file;
        private final Found found;

        private Scanner(SourcePositions positions, Path file, Found found) {
            this.positions = positions;
            this.file = file;
            this.found = found;
        }

        @Override
        public @Nullable Void visitClass(ClassTree type, CompilationUnitTree unit) {
            classes.push(type.getSimpleName().toString());
            super.visitClass(type, unit);
            classes.pop();
            return null;
        }

        @Override
        public @Nullable Void visitMethod(MethodTree method, CompilationUnitTree unit) {
            final LineMap lines = unit.getLineMap();
            final long first = lines.getLineNumber(positions.getStartPosition(unit, method));
            final long last = lines.getLineNumber(positions.getEndPosition(unit, method));
            found.on(file, classes.peek() + "." + method.getName(), (int) (last - first + 1));
            return super.visitMethod(method, unit);
        }
    }

    /** Only those above a limit. */
    static Map<String, Integer> longerThan(int limit, Collection<String> paths, SourceTree tree) throws IOException {
        final Map<Path, String> names = new HashMap<>();
        paths.forEach(path -> names.put(tree.path(path).toAbsolutePath(), path));
        final Map<String, Integer> longer = new TreeMap<>();
        scan(names.keySet(), (file, name, length) -> {
            if (length > limit) {
                longer.merge(names.get(file) + "#" + name, length, Math::max);
            }
        });
        return longer;
    }
}
