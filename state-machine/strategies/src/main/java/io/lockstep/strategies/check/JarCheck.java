package io.lockstep.strategies.check;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the classes of a jar, and finds what could let two members decide differently, or one that was restarted. It finds
 * mistakes, not malice: code of strangers is not safe because it passes.
 */
public final class JarCheck {
    private static final Rules RULES = new Rules("rules.txt");
    private static final Rules PORTFOLIO_RULES = new Rules("rules.txt", "portfolio-rules.txt");
    private static final String OBJECT = "java.lang.Object";
    private static final Set<String> OF_EVERY_OBJECT =
            Set.of("hashCode()", "toString()", "getClass()", "equals(Object)", "notify()", "notifyAll()", "wait()");

    private final Map<String, ClassModel> classes = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<Finding> known = new HashSet<>();
    private final Moments moments = new Moments(this);

    private final boolean usesPortfolioApi;
    private final Rules rules;

    private JarCheck(boolean usesPortfolioApi) {
        this.usesPortfolioApi = usesPortfolioApi;
        rules = usesPortfolioApi ? PORTFOLIO_RULES : RULES;
    }

    /**
     * Checks all classes of a jar, whether they are used or not.
     *
     * @param classes by name, in the order in which they are to be told
     * @throws IllegalArgumentException for a class that is damaged, with its name
     */
    public static List<Finding> findings(Map<String, byte[]> classes) {
        final JarCheck check = new JarCheck(PortfolioJars.usesApi(classes.values()));
        for (final Map.Entry<String, byte[]> entry : classes.entrySet()) {
            check.forClass(entry.getKey(), () -> {
                final ClassModel type = ClassFile.of().parse(entry.getValue());
                check.classes.put(entry.getKey(), type);
            });
        }
        for (final String name : classes.keySet()) {
            check.forClass(name, () -> check.check(name));
        }
        for (final String name : classes.keySet()) {
            check.forClass(name, () -> check.moments.check(name));
        }
        return List.copyOf(check.findings);
    }

    private void forClass(String name, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the class " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void check(String className) {
        final ClassModel type = type(className);
        final FloatingPoints floating = FloatingPoints.of(className, classes);
        for (final MethodModel method : type.methods()) {
            final String name = method.methodName().stringValue();
            if (method.flags().has(AccessFlag.NATIVE)) {
                add(new Finding(className, name, 0, "native code", "its behaviour cannot be checked"));
            }
            if (name.equals("finalize")) {
                add(new Finding(className, name, 0, "a finalizer", "each JVM runs it at a different time"));
            }
            method.code()
                    .ifPresent(code -> new MethodCheck(
                                    this, className, method, usesPortfolioApi || floating.isDeclaredFor(name))
                            .check(code));
        }
    }

    /** What is wrong in a line is told once. */
    void add(Finding finding) {
        if (known.add(finding)) {
            findings.add(usesPortfolioApi ? PortfolioJars.reworded(finding) : finding);
        }
    }

    boolean has(String className) {
        return classes.containsKey(className);
    }

    Moments moments() {
        return moments;
    }

    /** Whether a class is a type from outside the jar, as far as the jar's classes say it. */
    boolean isA(String className, String type) {
        return isA(className, type, new HashSet<>());
    }

    private boolean isA(String className, String type, Set<String> visited) {
        if (!has(className) || !visited.add(className)) {
            return className.equals(type);
        }
        final ClassModel model = type(className);
        return isA(name(model.superclass().orElse(null)), type, visited)
                || model.interfaces().stream().anyMatch(parent -> isA(name(parent), type, visited));
    }

    /** The class of the jar that has this member, or the one outside that it is inherited from. */
    String declaring(String owner, String member) {
        return declaring(owner, member, new HashSet<>());
    }

    /**
     * Why a method or field may not be used.
     *
     * @param parameters with brackets; empty for a field
     * @return {@link Rules#ALLOWED} where it may be
     */
    String advice(String owner, String name, String parameters, boolean isVoid) {
        final String declaring = declaring(owner, name + parameters);
        if (!has(declaring)) {
            return rules.advice(declaring, name, parameters, isVoid);
        }
        final boolean isOfRecord =
                name(type(declaring).superclass().orElse(null)).equals("java.lang.Record");
        return isOfRecord && name.equals("hashCode")
                ? rules.advice(OBJECT, name, parameters, isVoid) // it is made of those of its fields
                : Rules.ALLOWED;
    }

    private String declaring(String owner, String member, Set<String> visited) {
        if (!has(owner) || declares(type(owner), member)) {
            return owner;
        }
        if (!visited.add(owner)) {
            return OBJECT;
        }
        final String parent = declaring(name(type(owner).superclass().orElse(null)), member, visited);
        if (!parent.equals(OBJECT) || OF_EVERY_OBJECT.contains(member)) {
            return parent;
        }
        return type(owner).interfaces().stream()
                .map(type -> declaring(name(type), member, visited))
                .filter(found -> !found.equals(OBJECT))
                .findFirst()
                .orElse(OBJECT);
    }

    private static boolean declares(ClassModel type, String member) {
        return type.methods().stream()
                        .anyMatch(method -> member.equals(
                                method.methodName().stringValue() + MethodCheck.parameters(method.methodTypeSymbol())))
                || type.fields().stream()
                        .anyMatch(field -> member.equals(field.fieldName().stringValue()));
    }

    private ClassModel type(String className) {
        final ClassModel type = classes.get(className);
        if (type == null) {
            throw new IllegalStateException(className);
        }
        return type;
    }

    private static String name(@Nullable ClassEntry type) {
        return type == null ? OBJECT : type.asInternalName().replace('/', '.');
    }
}
