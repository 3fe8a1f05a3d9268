package io.lockstep.strategies.check;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds changes to objects that outlive a callback: through a parameter, a static array, or a field with a mutable library type. The
 * target of an assignment is taken to be what its statement loads first.
 */
public final class HiddenState {
    private static final String ADVICE = "it is not part of the snapshot. Declare a variable, or use a local object";
    private static final Set<String> MUTABLE = Set.of("Ljava/lang/StringBuilder;", "Ljava/util/Iterator;");

    private final String className;
    private final String method;
    private final Set<String> scratch;
    private final List<Finding> findings;
    /** The local variables that refer to a caller's object. */
    private final BitSet foreign = new BitSet();

    /** Constructor calls that belong to a {@code new}, and so end no statement. */
    private int unconstructed;

    private int line;
    private boolean isAtStatement = true;
    private boolean isTargetForeign;

    private HiddenState(String className, MethodModel model, Set<String> scratch, List<Finding> findings) {
        this.scratch = scratch;
        this.className = className;
        this.findings = findings;
        method = model.methodName().stringValue();
        int slot = model.flags().has(AccessFlag.STATIC) ? 0 : 1;
        for (final ClassDesc parameter : model.methodTypeSymbol().parameterList()) {
            foreign.set(slot, !parameter.isPrimitive());
            slot += TypeKind.from(parameter).slotSize();
        }
    }

    public static List<Finding> findings(Map<String, byte[]> classes) {
        final List<Finding> findings = new ArrayList<>();
        final Set<String> scratch = ScratchBuilders.in(classes);
        classes.forEach((name, content) -> ClassFile.of().parse(content).methods().stream()
                .filter(method -> !method.methodName().equalsString("<clinit>"))
                .forEach(method -> method.code().ifPresent(new HiddenState(name, method, scratch, findings)::check)));
        return findings.stream().distinct().toList();
    }

    private void check(CodeModel code) {
        final Set<Label> inExpression = new HashSet<>();
        code.findAttribute(Attributes.stackMapTable())
                .ifPresent(table -> table.entries().stream()
                        .filter(frame -> !frame.stack().isEmpty())
                        .forEach(frame -> inExpression.add(frame.target())));
        for (final CodeElement element : code) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof LabelTarget target && inExpression.contains(target.label())) {
                isAtStatement = false;
                isTargetForeign = false;
            } else if (element instanceof Instruction instruction) {
                follow(instruction);
            }
        }
    }

    private void follow(Instruction instruction) {
        final Opcode opcode = instruction.opcode();
        if (isAtStatement) {
            isTargetForeign = opcode == Opcode.GETSTATIC
                    || (instruction instanceof LoadInstruction load && foreign.get(load.slot()));
        }
        if (instruction instanceof FieldInstruction field) {
            if (opcode == Opcode.PUTFIELD && isTargetForeign) {
                add("changes the field " + field.name().stringValue() + " of another object");
            } else if (MUTABLE.contains(field.type().stringValue())
                    && !method.equals("<init>")
                    && !scratch.contains(ScratchBuilders.name(field))) {
                add("keeps the " + field.typeSymbol().displayName() + " "
                        + field.name().stringValue() + " in a field");
            }
        } else if (instruction instanceof StoreInstruction store) {
            foreign.set(store.slot(), isTargetForeign && store.typeKind() == TypeKind.REFERENCE);
        } else if (opcode.kind() == Opcode.Kind.ARRAY_STORE && isTargetForeign) {
            add("changes an array that it did not create");
        }
        isAtStatement = switch (opcode.kind()) {
            case STORE, ARRAY_STORE, BRANCH, RETURN, THROW_EXCEPTION, TABLE_SWITCH, LOOKUP_SWITCH -> true;
            case INCREMENT -> isAtStatement;
            default ->
                opcode == Opcode.PUTFIELD
                        || opcode == Opcode.POP
                        || opcode == Opcode.POP2
                        || endsCallStatement(instruction);
        };
        isTargetForeign &= !mayCreateObject(instruction);
    }

    private boolean endsCallStatement(Instruction instruction) {
        if (instruction.opcode() == Opcode.NEW) {
            unconstructed++;
        } else if (unconstructed > 0
                && instruction instanceof InvokeInstruction call
                && call.name().equalsString("<init>")) {
            unconstructed--;
            return false;
        }
        return instruction instanceof InvokeInstruction call
                && call.type().stringValue().endsWith(")V");
    }

    private static boolean mayCreateObject(Instruction instruction) {
        return switch (instruction.opcode().kind()) {
            case NEW_PRIMITIVE_ARRAY, NEW_REF_ARRAY, NEW_MULTI_ARRAY -> true;
            default ->
                instruction instanceof InvokeInstruction call
                        && !call.typeSymbol().returnType().isPrimitive();
        };
    }

    private void add(String what) {
        findings.add(new Finding(className, method, line, what, ADVICE));
    }
}
