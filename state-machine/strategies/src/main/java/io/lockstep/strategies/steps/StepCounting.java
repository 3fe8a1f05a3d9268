package io.lockstep.strategies.steps;

import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Puts {@link Steps} into the code of a class: where a method begins and ends, before each jump back, and before what may keep or
 * make an object. Which calls those are shows in their types: of numbers alone nothing is made.
 */
public final class StepCounting {
    static final ClassDesc STEPS = Steps.class.describeConstable().orElseThrow();
    static final MethodTypeDesc NOW = MethodTypeDesc.of(STEPS);
    private static final MethodTypeDesc ENTER = MethodTypeDesc.of(ConstantDescs.CD_int);
    private static final MethodTypeDesc SPEND = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);

    private final ClassFile classFile;
    private final Predicate<String> isOfJar;

    /**
     * @param classes where the bytes are of the jar's classes and of those that they use
     * @param isOfJar by a class's name; what these do is counted within them
     */
    public StepCounting(Function<ClassDesc, @Nullable InputStream> classes, Predicate<String> isOfJar) {
        classFile = ClassFile.of(ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(classes)));
        this.isOfJar = isOfJar;
    }

    /** @return the class with counted steps; as it is where it cannot be read, or where a method would become too long for Java */
    public byte[] count(byte[] type) {
        return count(type, true);
    }

    private byte[] count(byte[] type, boolean withSizes) {
        try {
            final ClassModel model = classFile.parse(type);
            final MethodReferences references = new MethodReferences(model);
            final ClassTransform counting = ClassTransform.transformingMethods((method, element) -> {
                if (element instanceof CodeAttribute code) {
                    method.transformCode(code, new Method(code, withSizes, references));
                } else {
                    method.with(element);
                }
            });
            return classFile.transformClass(
                    model, counting.andThen(ClassTransform.endHandler(references::writeBridges)));
        } catch (IllegalArgumentException e) {
            return withSizes ? count(type, false) : type;
        }
    }

    /** One method's code, from its beginning. */
    private final class Method implements CodeTransform {
        private final Set<Label> handlers = new HashSet<>();
        private final Set<Label> passed = new HashSet<>();
        private final CodeAttribute original;
        private final boolean withSizes;
        private final MethodReferences references;
        private int steps;
        private int depth;

        Method(CodeAttribute original, boolean withSizes, MethodReferences references) {
            this.references = references;
            this.original = original;
            this.withSizes = withSizes;
        }

        @Override
        public void atStart(CodeBuilder code) {
            steps = code.allocateLocal(TypeKind.REFERENCE);
            depth = code.allocateLocal(TypeKind.INT);
            // Without a line for this prologue, the fault of an endless recursion would have none.
            original.findAttribute(Attributes.lineNumberTable())
                    .flatMap(table -> table.lineNumbers().stream().findFirst())
                    .ifPresent(first -> code.lineNumber(first.lineNumber()));
            code.invokestatic(STEPS, "now", NOW)
                    .dup()
                    .astore(steps)
                    .invokevirtual(STEPS, "enter", ENTER)
                    .istore(depth);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement read) {
            final CodeElement element = OwnPositions.redirect(code, read);
            before(code, element);

            if (element instanceof ExceptionCatch caught) {
                keepHandlerOutside(code, caught);
            } else if (withSizes) {
                new SizeMetering(steps).emit(code, references.redirect(code, element));
            } else {
                code.with(element);
            }
            if (element instanceof LabelTarget target) {
                passed.add(target.label());
                if (handlers.contains(target.label())) {
                    backTo(code, 0);
                    spend(code, 1);
                }
            }
        }

        /** The range of a {@code finally} can include its own handler, which would catch an exhausted budget forever. */
        private void keepHandlerOutside(CodeBuilder code, ExceptionCatch caught) {
            final int start = original.labelToBci(caught.tryStart());
            final int handler = original.labelToBci(caught.handler());
            if (handler < start || handler >= original.labelToBci(caught.tryEnd())) {
                code.with(caught);
            } else if (start < handler) {
                code.exceptionCatch(caught.tryStart(), caught.handler(), caught.handler(), caught.catchType());
            }
        }

        private void before(CodeBuilder code, CodeElement element) {
            switch (element) {
                case ExceptionCatch caught -> handlers.add(caught.handler());
                case BranchInstruction branch -> jump(code, List.of(branch.target()));
                case TableSwitchInstruction choice -> jump(code, choice.defaultTarget(), choice.cases());
                case LookupSwitchInstruction choice -> jump(code, choice.defaultTarget(), choice.cases());
                case ReturnInstruction _ -> backTo(code, 1);
                case NewObjectInstruction _ -> spend(code, Steps.OBJECT);
                case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> makeArray(code);
                case NewMultiArrayInstruction array -> makeTable(code, array.dimensions());
                case InvokeInstruction call when mayKeepOrMake(call) -> spend(code, Steps.OBJECT);
                default -> {}
            }
        }

        private void jump(CodeBuilder code, Label other, List<SwitchCase> cases) {
            jump(code, cases.stream().map(SwitchCase::target).toList());
            jump(code, List.of(other));
        }

        private void jump(CodeBuilder code, List<Label> targets) {
            if (targets.stream().anyMatch(passed::contains)) {
                spend(code, 1);
            }
        }

        private void spend(CodeBuilder code, int cost) {
            code.aload(steps).loadConstant(cost).invokevirtual(STEPS, "spend", SPEND);
        }

        private void backTo(CodeBuilder code, int outwards) {
            code.aload(steps).iload(depth);
            if (outwards > 0) {
                code.loadConstant(outwards).isub();
            }
            code.invokevirtual(STEPS, "backTo", SPEND);
        }

        private void makeArray(CodeBuilder code) {
            code.dup().aload(steps).swap().invokevirtual(STEPS, "makeArray", SPEND);
        }

        /** Its last two lengths are on top of the stack. */
        private void makeTable(CodeBuilder code, int dimensions) {
            if (dimensions == 1) {
                makeArray(code);
                return;
            }
            code.dup2()
                    .invokestatic(
                            STEPS,
                            "makeTable",
                            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int, ConstantDescs.CD_int));
        }

        private boolean mayKeepOrMake(InvokeInstruction call) {
            final MethodTypeDesc type = call.typeSymbol();
            final boolean isOfNumbers = type.returnType().isPrimitive()
                    && !type.returnType().equals(ConstantDescs.CD_void)
                    && type.parameterList().stream().allMatch(ClassDesc::isPrimitive);
            return !isOfNumbers
                    && call.opcode() != Opcode.INVOKESPECIAL // a constructor: its object is counted
                    && !isOfJar.test(call.owner().asInternalName().replace('/', '.'));
        }
    }
}
