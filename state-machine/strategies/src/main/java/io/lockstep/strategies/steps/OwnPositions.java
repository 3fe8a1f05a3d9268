package io.lockstep.strategies.steps;

import io.lockstep.statemachine.engine.Shard;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;

/** Redirects a jar's uses of {@link Shard#position} to {@link Shard#ownPosition}, so that no strategy takes another owner's position for its own. */
final class OwnPositions {
    private static final ClassDesc SHARD = Shard.class.describeConstable().orElseThrow();
    private static final String NET = "position";
    private static final String OWN = "ownPosition";

    private OwnPositions() {}

    /** Returns the element, or its replacement. */
    static CodeElement redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call
                && call.name().equalsString(NET)
                && call.owner().asSymbol().equals(SHARD)) {
            return InvokeInstruction.of(
                    call.opcode(), code.constantPool().methodRefEntry(SHARD, OWN, call.typeSymbol()));
        } else if (element instanceof InvokeDynamicInstruction call) {
            final ConstantDesc[] arguments =
                    call.bootstrapArgs().stream().map(OwnPositions::redirect).toArray(ConstantDesc[]::new);
            return InvokeDynamicInstruction.of(code.constantPool()
                    .invokeDynamicEntry(call.invokedynamic().asSymbol().withArgs(arguments)));
        }
        return element;
    }

    private static ConstantDesc redirect(ConstantDesc argument) {
        return argument instanceof DirectMethodHandleDesc method
                        && method.owner().equals(SHARD)
                        && method.methodName().equals(NET)
                ? MethodHandleDesc.of(method.kind(), SHARD, OWN, method.lookupDescriptor())
                : argument;
    }
}
