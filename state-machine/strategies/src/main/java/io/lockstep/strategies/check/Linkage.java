package io.lockstep.strategies.check;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Resolves a jar's references in advance. The JVM resolves each only when it first executes, which faults the strategy. */
public final class Linkage {
    private static final String ADVICE =
            "the strategy faults if it reaches this. Compile the jar against the library versions that it contains, and this build of Lockstep";

    private final MethodHandles.Lookup lookup;
    private final List<Finding> findings;

    private Linkage(Class<?> type, List<Finding> findings) throws IllegalAccessException {
        lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
        this.findings = findings;
    }

    public static List<Finding> findings(Map<String, byte[]> classes, ClassLoader loader) {
        final List<Finding> findings = new ArrayList<>();
        classes.forEach((name, content) -> {
            try {
                final Linkage linkage = new Linkage(Class.forName(name, false, loader), findings);
                ClassFile.of().parse(content).methods().forEach(linkage::check);
                linkage.checkImplemented();
            } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
                findings.add(new Finding(name, "class", 0, e.toString(), ADVICE));
            }
        });
        return findings;
    }

    private void checkImplemented() {
        final Class<?> type = lookup.lookupClass();
        for (final Method method : type.getMethods()) {
            if (Modifier.isAbstract(method.getModifiers()) && !Modifier.isAbstract(type.getModifiers())) {
                findings.add(new Finding(type.getName(), method.getName(), 0, "does not implement " + method, ADVICE));
            }
        }
    }

    private void check(MethodModel method) {
        int line = 0;
        for (final CodeElement element :
                method.code().map(code -> code.elementList()).orElse(List.of())) {
            line = element instanceof LineNumber number ? number.line() : line;
            try {
                resolve(element);
            } catch (ReflectiveOperationException | LinkageError | TypeNotPresentException e) {
                findings.add(new Finding(
                        lookup.lookupClass().getName(),
                        method.methodName().stringValue(),
                        line,
                        "unresolved reference (" + e.getMessage() + ")",
                        ADVICE));
            }
        }
    }

    private void resolve(CodeElement element) throws ReflectiveOperationException {
        switch (element) {
            case InvokeInstruction call -> resolveCall(call);
            case FieldInstruction field -> {
                final Class<?> owner = field.owner().asSymbol().resolveConstantDesc(lookup);
                final Class<?> type =
                        methodType("()" + field.type().stringValue()).returnType();
                switch (field.opcode()) {
                    case GETSTATIC, PUTSTATIC ->
                        lookup.findStaticGetter(owner, field.name().stringValue(), type);
                    default -> lookup.findGetter(owner, field.name().stringValue(), type);
                }
            }
            case InvokeDynamicInstruction call -> {
                methodType(call.type().stringValue());
                for (final ConstantDesc argument : call.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target) {
                        target.resolveConstantDesc(lookup);
                    }
                }
            }
            case NewObjectInstruction created -> {
                final Class<?> type = created.className().asSymbol().resolveConstantDesc(lookup);
                if (Modifier.isAbstract(type.getModifiers())) {
                    throw new InstantiationException(type.getName() + " is abstract");
                }
            }
            case TypeCheckInstruction cast -> cast.type().asSymbol().resolveConstantDesc(lookup);
            case NewReferenceArrayInstruction array ->
                array.componentType().asSymbol().resolveConstantDesc(lookup);
            case NewMultiArrayInstruction array -> array.arrayType().asSymbol().resolveConstantDesc(lookup);
            default -> {}
        }
    }

    private void resolveCall(InvokeInstruction call) throws ReflectiveOperationException {
        final Class<?> owner = call.owner().asSymbol().resolveConstantDesc(lookup);
        final String name = call.name().stringValue();
        final MethodType type = methodType(call.type().stringValue());
        if (owner.isInterface() != call.isInterface()) {
            throw new NoSuchMethodException(owner.getName() + " has changed between class and interface");
        } else if (name.equals("<init>")) {
            // A lookup cannot access a protected constructor, but super(...) can.
            if (!Modifier.isProtected(
                    owner.getDeclaredConstructor(type.parameterArray()).getModifiers())) {
                lookup.findConstructor(owner, type);
            }
        } else if (call.opcode() == Opcode.INVOKESTATIC) {
            lookup.findStatic(owner, name, type);
        } else {
            lookup.findVirtual(owner, name, type);
        }
    }

    private MethodType methodType(String descriptor) {
        return MethodType.fromMethodDescriptorString(
                descriptor, lookup.lookupClass().getClassLoader());
    }
}
