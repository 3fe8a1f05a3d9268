package io.lockstep.strategies.steps;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/**
 * Routes a class's references to library methods, such as {@code String::repeat}, through bridge methods that charge the call by size.
 * A bridge counts nothing else, so older behaviour levels count the same steps with it.
 */
final class MethodReferences {
    private static final int TARGET_ARGUMENT = 1;

    private record Bridge(DirectMethodHandleDesc own, DirectMethodHandleDesc target, int line) {}

    private final ClassModel type;
    private final List<Bridge> bridges = new ArrayList<>();
    private int line;

    MethodReferences(ClassModel type) {
        this.type = type;
    }

    /** Returns the element, or its replacement. */
    CodeElement redirect(CodeBuilder code, CodeElement element) {
        line = element instanceof LineNumber number ? number.line() : line;
        if (element instanceof InvokeDynamicInstruction call
                && call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                && call.bootstrapArgs().get(TARGET_ARGUMENT) instanceof DirectMethodHandleDesc target
                && LibraryCost.of(
                                code.constantPool().classEntry(target.owner()).asInternalName(),
                                target.methodName(),
                                declaredType(target))
                        != null) {
            final ConstantDesc[] arguments = call.bootstrapArgs().toArray(ConstantDesc[]::new);
            arguments[TARGET_ARGUMENT] = addBridge(target, call.typeSymbol().parameterArray());
            return InvokeDynamicInstruction.of(code.constantPool()
                    .invokeDynamicEntry(call.invokedynamic().asSymbol().withArgs(arguments)));
        }
        return element;
    }

    /** @param captured the types of bound arguments, which a static method must declare exactly */
    private DirectMethodHandleDesc addBridge(DirectMethodHandleDesc target, ClassDesc[] captured) {
        final DirectMethodHandleDesc own = MethodHandleDesc.ofMethod(
                type.flags().has(AccessFlag.INTERFACE)
                        ? DirectMethodHandleDesc.Kind.INTERFACE_STATIC
                        : DirectMethodHandleDesc.Kind.STATIC,
                type.thisClass().asSymbol(),
                "reference$" + bridges.size(),
                captured.length == 0
                        ? target.invocationType()
                        : target.invocationType().changeParameterType(0, captured[0]));
        bridges.add(new Bridge(own, target, line));
        return own;
    }

    void writeBridges(ClassBuilder builder) {
        for (final Bridge bridge : bridges) {
            builder.withMethodBody(
                    bridge.own.methodName(),
                    bridge.own.invocationType(),
                    ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                    code -> write(code.lineNumber(bridge.line), bridge.target));
        }
    }

    private static void write(CodeBuilder code, DirectMethodHandleDesc target) {
        final int steps = code.allocateLocal(TypeKind.REFERENCE);
        code.invokestatic(StepCounting.STEPS, "now", StepCounting.NOW).astore(steps);
        final Opcode opcode = switch (target.kind()) {
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
            default -> Opcode.INVOKEVIRTUAL;
        };
        if (opcode == Opcode.INVOKESPECIAL) {
            code.new_(target.owner()).dup();
        }
        final MethodTypeDesc type = target.invocationType();
        for (int i = 0; i < type.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(type.parameterType(i)), code.parameterSlot(i));
        }
        code.transforming(
                new SizeMetering(steps)::emit,
                metered -> metered.invoke(
                        opcode, target.owner(), target.methodName(), declaredType(target), target.isOwnerInterface()));
        code.return_(TypeKind.from(type.returnType()));
    }

    private static MethodTypeDesc declaredType(DirectMethodHandleDesc target) {
        return MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
    }
}
