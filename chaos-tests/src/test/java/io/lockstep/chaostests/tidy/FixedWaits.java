package io.lockstep.chaostests.tidy;

import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePathScanner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the places where a test waits for time to pass. A pause in a loop is taken for a polling interval. */
final class FixedWaits extends TreePathScanner<@Nullable Void, Runnable> {
    private static final Pattern PYTHON = Pattern.compile("\\bsleep\\(|Event\\(\\)\\.wait\\(");

    /** In the scripts that a Java test contains, and {@code MemberCluster.pass} without a condition. */
    private static final Pattern JAVA =
            Pattern.compile("\\bsleep [\\d.]+(?:;(?! done)| &&)|\\bsetTimeout\\(|\\bcluster\\.pass\\([^,;]*;");

    private FixedWaits() {}

    /** Their number in each file that has any. */
    static Map<String, Integer> in(SourceTree tree) throws IOException {
        final Map<String, Integer> waits = new TreeMap<>();
        for (final String path : tree.files(name -> name.matches(".*/(src/test/.*\\.java|tests/.*\\.py)"))) {
            final Runnable count = () -> waits.merge(path, 1, Integer::sum);
            (path.endsWith(".py") ? PYTHON : JAVA)
                    .matcher(tree.text(path))
                    .results()
                    .forEach(_ -> count.run());
            if (tree.text(path).contains("parkNanos")) {
                MethodLengths.parse(List.of(tree.path(path)), (unit, _) -> new FixedWaits().scan(unit, count));
            }
        }
        return waits;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, Runnable count) {
        if (call.getMethodSelect().toString().endsWith("parkNanos") && !isInLoop()) {
            count.run();
        }
        return super.visitMethodInvocation(call, count);
    }

    private boolean isInLoop() {
        for (final Tree enclosing : getCurrentPath()) {
            if (List.of(Tree.Kind.WHILE_LOOP, Tree.Kind.DO_WHILE_LOOP, Tree.Kind.FOR_LOOP)
                    .contains(enclosing.getKind())) {
                return true;
            }
        }
        return false;
    }
}
