package io.lockstep.strategies.steps;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_double;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Emits the code that charges an array or a library call by its size.
 *
 * @param steps the local variable that holds the method's {@link Steps}
 */
record SizeMetering(int steps) {
    private static final ClassDesc STEPS = Steps.class.describeConstable().orElseThrow();
    private static final ClassDesc COST = LibraryCost.class.describeConstable().orElseThrow();
    private static final ClassDesc REGEX =
            MeteredRegex.class.describeConstable().orElseThrow();
    private static final MethodTypeDesc SIZE_OF = MethodTypeDesc.of(CD_long, CD_Object);
    private static final MethodTypeDesc CHARGE = MethodTypeDesc.of(CD_void, CD_long, CD_long, CD_int, COST, STEPS);

    /** Emits an element after its charge. */
    void emit(CodeBuilder code, CodeElement element) {
        before(code, element);
        if (element instanceof InvokeInstruction call
                && call.owner().matches(ConstantDescs.CD_String)
                && MeteredRegex.METHODS.contains(call.name().stringValue())) {
            code.invokestatic(
                    REGEX,
                    call.name().stringValue(),
                    call.typeSymbol().insertParameterTypes(0, ConstantDescs.CD_String));
        } else {
            code.with(element);
        }
    }

    private void before(CodeBuilder code, CodeElement element) {
        switch (element) {
            case NewPrimitiveArrayInstruction array -> array(code, 1, array.typeKind());
            case NewReferenceArrayInstruction _ -> array(code, 1, TypeKind.REFERENCE);
            case NewMultiArrayInstruction array ->
                array(
                        code,
                        array.dimensions(),
                        TypeKind.fromDescriptor(
                                array.arrayType().asInternalName().substring(array.dimensions())));
            case InvokeDynamicInstruction call
            when call.name().stringValue().startsWith("makeConcat") -> {
                code.aload(steps)
                        .loadConstant((double) Steps.OBJECT)
                        .invokevirtual(STEPS, "work", MethodTypeDesc.of(CD_void, CD_double));
                call(code, LibraryCost.COPY, false, call.typeSymbol().parameterList());
            }
            case InvokeInstruction call -> {
                final LibraryCost cost = LibraryCost.of(
                        call.owner().asInternalName(), call.name().stringValue(), call.typeSymbol());
                if (cost != null) {
                    final boolean hasReceiver =
                            call.opcode() != Opcode.INVOKESTATIC && call.opcode() != Opcode.INVOKESPECIAL;
                    call(code, cost, hasReceiver, call.typeSymbol().parameterList());
                }
            }
            default -> {}
        }
    }

    private void array(CodeBuilder outer, int dimensions, TypeKind element) {
        final double elementBytes = switch (element) {
            case BYTE, BOOLEAN -> 1;
            case CHAR, SHORT -> 2;
            case LONG, DOUBLE -> 8;
            default -> 4;
        };
        withOperands(outer, Collections.nCopies(dimensions, CD_int), (code, lengths) -> {
            code.aload(steps).loadConstant(elementBytes);
            for (int i = dimensions - 1; i >= 0; i--) {
                code.iload(lengths[i])
                        .invokestatic(STEPS, "arrayBytes", MethodTypeDesc.of(CD_double, CD_double, CD_int));
            }
            code.invokevirtual(STEPS, "allocate", MethodTypeDesc.of(CD_void, CD_double));
        });
    }

    private void call(CodeBuilder outer, LibraryCost cost, boolean hasReceiver, List<ClassDesc> parameters) {
        withOperands(outer, parameters, (code, slots) -> {
            if (hasReceiver) {
                code.dup().invokestatic(COST, "sizeOf", SIZE_OF);
            } else {
                code.lconst_0();
            }
            code.lconst_0();
            for (int i = 0; i < slots.length; i++) {
                if (!parameters.get(i).isPrimitive()) {
                    code.aload(slots[i]).invokestatic(COST, "sizeOf", SIZE_OF).ladd();
                }
            }
            if (cost == LibraryCost.RANGE) {
                code.iload(slots[1]).iload(slots[0]).isub();
            } else if (parameters.contains(CD_int)) {
                code.iload(slots[parameters.lastIndexOf(CD_int)]);
            } else {
                code.iconst_0();
            }
            code.getstatic(COST, cost.name(), COST).aload(steps).invokestatic(COST, "charge", CHARGE);
        });
    }

    /** Moves the top operands into local variables, emits the body, and pushes them again. */
    private static void withOperands(CodeBuilder outer, List<ClassDesc> types, BiConsumer<CodeBuilder, int[]> body) {
        outer.block(code -> {
            final int[] slots = new int[types.size()];
            for (int i = slots.length - 1; i >= 0; i--) {
                slots[i] = code.allocateLocal(TypeKind.from(types.get(i)));
                code.storeLocal(TypeKind.from(types.get(i)), slots[i]);
            }
            body.accept(code, slots);
            for (int i = 0; i < slots.length; i++) {
                code.loadLocal(TypeKind.from(types.get(i)), slots[i]);
            }
        });
    }
}
