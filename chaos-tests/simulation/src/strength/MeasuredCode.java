package io.lockstep.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.runtime.IRuntime;
import org.jacoco.core.runtime.LoggerRuntime;
import org.jacoco.core.runtime.RuntimeData;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/** The engine's measured classes in this JVM. It adds JaCoCo's probes to them, and replaces one at a time, so that the JVM stays warm. */
final class MeasuredCode implements ClassFileTransformer {
    private static final String MEASURED = "io/lockstep/statemachine/engine/(exit|hedge|portfolio|risk|ledger)/.*";

    private final Instrumentation jvm;
    private final Map<String, byte[]> classes = new TreeMap<>();
    private final RuntimeData probes = new RuntimeData();
    private final Instrumenter instrumenter;
    private final OlderLevels older;

    /** @param directory the compiled classes of the module {@code state-machine} */
    MeasuredCode(Instrumentation jvm, Path directory) throws Exception {
        this.jvm = jvm;
        try (Stream<Path> files = Files.walk(directory.resolve("io/lockstep/statemachine"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                final byte[] bytes = Files.readAllBytes(file);
                classes.put(new ClassReader(bytes).getClassName(), bytes);
            }
        }
        older = new OlderLevels(classes.values());
        final IRuntime runtime = new LoggerRuntime();
        runtime.startup(probes);
        instrumenter = new Instrumenter(runtime);
        jvm.addTransformer(this);
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        try {
            return name.matches(MEASURED) ? instrumenter.instrument(bytes, name) : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** With slashes. */
    List<String> classNames() {
        return classes.keySet().stream().filter(each -> each.matches(MEASURED)).toList();
    }

    byte[] original(String className) {
        return classes.get(className);
    }

    boolean isOlderLevel(String className, int line) {
        return older.contains(className, line);
    }

    void replace(String className, byte[] bytes) throws Exception {
        jvm.redefineClasses(new ClassDefinition(Class.forName(className.replace('/', '.')), bytes));
    }

    /** What has run since the last call. */
    ExecutionDataStore takeProbes() {
        final ExecutionDataStore copy = new ExecutionDataStore();
        probes.collect(
                each -> copy.put(new ExecutionData(
                        each.getId(), each.getName(), each.getProbes().clone())),
                _ -> {},
                true);
        return copy;
    }

    /** Empty for a class that the compiler has generated. */
    Stream<IClassCoverage> coverage(String className, ExecutionDataStore executed) {
        final CoverageBuilder coverage = new CoverageBuilder();
        try {
            new Analyzer(executed, coverage).analyzeClass(original(className), className);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return coverage.getClasses().stream();
    }
}
