package io.lockstep.strategies.check;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Goes through the instructions of a method. */
final class MethodCheck {
    private static final String KEPT = "fields are not part of the snapshot. Use context.variable";
    private static final String FLOATING = "amounts are integers: see Money.multiplyDivide."
            + " To use floating point, annotate the method or class with @FloatingPoint";
    /** What differs between members, memory and stack say; catching it would hide that. */
    private static final Set<String> NOT_TO_CATCH = Set.of(
            "java.lang.Throwable",
            "java.lang.Error",
            "java.lang.VirtualMachineError",
            "java.lang.StackOverflowError",
            "java.lang.OutOfMemoryError");

    private final JarCheck jar;
    private final String className;
    private final String method;
    private final Moments.Place place;
    private final boolean mayFloat;
    private final boolean isConstructor;
    private final boolean isStaticInitializer;
    private final ValueTypes types;
    private final Map<Label, String> handlers = new HashMap<>();
    private int line;
    private boolean makesArray;
    private boolean readsArrayField;
    private int lineOfArrayStore = -1;
    private @Nullable String caught;

    MethodCheck(JarCheck jar, String className, MethodModel model, boolean mayFloat) {
        method = model.methodName().stringValue();
        place = new Moments.Place(className, method, parameters(model.methodTypeSymbol()));
        types = new ValueTypes(model.methodTypeSymbol(), model.flags().has(AccessFlag.STATIC));
        this.jar = jar;
        this.className = className;
        this.mayFloat = mayFloat;
        isConstructor = method.equals("<init>");
        isStaticInitializer = method.equals("<clinit>");
    }

    void check(CodeModel code) {
        for (final CodeElement element : code) {
            check(element);
            types.follow(element);
        }
        if (lineOfArrayStore >= 0 && (readsArrayField || !makesArray) && !isConstructor && !isStaticInitializer) {
            line = lineOfArrayStore;
            add("changes an array", KEPT);
        }
    }

    private void check(CodeElement element) {
        switch (element) {
            case LineNumber number -> line = number.line();
            case InvokeInstruction call ->
                call(name(call.owner().asSymbol()), call.name().stringValue(), call.typeSymbol(), false);
            case InvokeDynamicInstruction call -> dynamic(call);
            case FieldInstruction field -> field(field);
            case ExceptionCatch caught ->
                caught.catchType().ifPresent(type -> handlers.put(caught.handler(), name(type.asSymbol())));
            case LabelTarget target -> caught = handlers.get(target.label());
            case StoreInstruction _ -> caught();
            case MonitorInstruction _ ->
                add("synchronized", "threads and locks are not allowed: a strategy is single-threaded");
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _, NewMultiArrayInstruction _ ->
                makesArray = true;
            case ArrayStoreInstruction _ -> lineOfArrayStore = lineOfArrayStore < 0 ? line : lineOfArrayStore;
            case OperatorInstruction operator -> calculate(operator.typeKind());
            case ConstantInstruction constant -> calculate(constant.typeKind());
            case ArrayLoadInstruction load -> calculate(load.typeKind());
            case ConvertInstruction convert -> {
                calculate(convert.fromType());
                calculate(convert.toType());
            }
            default -> {}
        }
    }

    private void calculate(TypeKind kind) {
        if (!mayFloat && (kind == TypeKind.DOUBLE || kind == TypeKind.FLOAT)) {
            add("floating point", FLOATING);
        }
    }

    /** @param isLater for a lambda, which is only made here */
    private void call(String owner, String name, MethodTypeDesc type, boolean isLater) {
        if (owner.endsWith("[]")) {
            return; // the clone of an array
        }
        if (owner.equals("java.lang.String")
                && name.equals("valueOf")
                && parameters(type).equals("(Object)")) {
            final ClassDesc last = types.last();
            text(last == null ? owner : name(last)); // the compiler calls it for each object that is joined to a text
            return;
        }
        final String returned = type.returnType().descriptorString();
        final boolean givesNumber = type.returnType().isPrimitive() && !returned.equals("V");
        jar.moments().add(place, new Moments.Call(owner, name, parameters(type), givesNumber, line, isLater));
        final String advice = jar.advice(owner, name, parameters(type), returned.equals("V"));
        if (!advice.equals(Rules.ALLOWED)) {
            final String shortOwner = simple(owner);
            add(name.equals("<init>") ? "new " + shortOwner : shortOwner + "." + name + "()", advice);
        } else if (isFloating(type.returnType())
                || type.parameterList().stream().anyMatch(MethodCheck::isFloating)) {
            calculate(TypeKind.DOUBLE);
        }
    }

    private static boolean isFloating(ClassDesc type) {
        return type.descriptorString().equals("D") || type.descriptorString().equals("F");
    }

    /** Lambdas, joined texts, records and switches; the compiler makes no other of Java. */
    private void dynamic(InvokeDynamicInstruction call) {
        final String factory = name(call.bootstrapMethod().owner());
        switch (factory) {
            case "java.lang.invoke.LambdaMetafactory" -> {
                for (final ConstantDesc argument : call.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target) {
                        call(
                                name(target.owner()),
                                target.methodName(),
                                MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
                                true);
                    }
                }
            }
            case "java.lang.invoke.StringConcatFactory" ->
                call.typeSymbol().parameterList().stream()
                        .filter(type -> type.isClassOrInterface())
                        .forEach(type -> text(name(type)));
            case "java.lang.runtime.ObjectMethods", "java.lang.runtime.SwitchBootstraps" -> {}
            default -> add(factory, "reflection is not allowed");
        }
    }

    private void text(String type) {
        final String advice = jar.advice(type, "toString", "()", false);
        if (!advice.equals(Rules.ALLOWED)) {
            add("the text of a " + simple(type), advice);
        }
    }

    private void field(FieldInstruction field) {
        final String owner = name(field.owner().asSymbol());
        final String name = field.name().stringValue();
        if (!jar.has(owner)) {
            final String advice = jar.advice(owner, name, "", false);
            if (!advice.equals(Rules.ALLOWED)) {
                add(simple(owner) + "." + name, advice);
            }
            return;
        }
        switch (field.opcode()) {
            case PUTSTATIC -> {
                if (!isStaticInitializer) {
                    add("changes the static field " + name, KEPT);
                }
            }
            case PUTFIELD -> {
                if (!isConstructor) {
                    add("changes the field " + name, KEPT);
                }
            }
            default -> readsArrayField |= field.typeSymbol().isArray();
        }
    }

    /** A handler begins with storing what it caught; only there its line is known. */
    private void caught() {
        if (caught != null && NOT_TO_CATCH.contains(caught)) {
            add(
                    "catches " + simple(caught),
                    "it would hide that one member ran out of memory. Catch a RuntimeException");
        }
        caught = null;
    }

    private void add(String what, String advice) {
        jar.add(new Finding(className, method, line, what, advice));
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    static String parameters(MethodTypeDesc type) {
        return type.parameterList().stream().map(ClassDesc::displayName).collect(Collectors.joining(",", "(", ")"));
    }

    private static String name(ClassDesc type) {
        if (type.isArray()) {
            return name(type.componentType()) + "[]";
        }
        final String descriptor = type.descriptorString();
        return type.isPrimitive()
                ? type.displayName()
                : descriptor.substring(1, descriptor.length() - 1).replace('/', '.');
    }
}
