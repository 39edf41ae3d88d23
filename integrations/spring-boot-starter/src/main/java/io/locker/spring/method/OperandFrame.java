package io.locker.spring.method;

import static io.locker.spring.method.Operand.Plain.UNKNOWN;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The local variables and the operand stack at one instruction. A {@code long} or a {@code double} has two slots. */
final class OperandFrame {
    /** Has only the known variables. */
    private final Map<Integer, Operand> locals = new HashMap<>();

    private final List<Operand> stack = new ArrayList<>();

    /** Returns the frame at the start of a method, given the first slots of its receiver and arguments. */
    static OperandFrame atEntry(List<Operand> arguments) {
        OperandFrame frame = new OperandFrame();
        for (int slot = 0; slot < arguments.size(); slot++) {
            frame.store(slot, arguments.get(slot));
        }
        return frame;
    }

    OperandFrame copy() {
        OperandFrame copy = new OperandFrame();
        copy.locals.putAll(locals);
        copy.stack.addAll(stack);
        return copy;
    }

    /** Returns the frame at the start of a handler that catches an exception from here. */
    OperandFrame inHandler() {
        OperandFrame handler = new OperandFrame();
        handler.locals.putAll(locals);
        handler.stack.add(UNKNOWN);
        return handler;
    }

    /** Forgets what another path to the same instruction does not confirm, and returns whether there was any. */
    boolean merge(OperandFrame other) {
        boolean changed = locals.entrySet().retainAll(other.locals.entrySet());
        for (int slot = 0; slot < stack.size(); slot++) {
            if (stack.get(slot).isKnown() && !stack.get(slot).equals(other.stack.get(slot))) {
                stack.set(slot, UNKNOWN);
                changed = true;
            }
        }
        return changed;
    }

    /** Returns the slots that an instruction takes from the stack, the deepest first. */
    List<Operand> operandsOf(Instruction instruction) {
        return List.copyOf(top(effectOf(instruction).pops));
    }

    /** Replaces the top of the stack. */
    void setResult(Operand result) {
        stack.set(stack.size() - 1, result);
    }

    /** Applies an instruction. Whatever it computes, rather than copies, is unknown. */
    void execute(Instruction instruction) {
        if (instruction instanceof LoadInstruction load && load.typeKind() == TypeKind.REFERENCE) {
            stack.add(locals.getOrDefault(load.slot(), UNKNOWN));
        } else if (instruction instanceof StoreInstruction store) {
            List<Operand> value = top(store.typeKind().slotSize());
            for (int slot = 0; slot < value.size(); slot++) {
                store(store.slot() + slot, value.get(slot));
            }
            value.clear();
        } else {
            switch (instruction.opcode()) {
                case DUP -> duplicate(1, 0);
                case DUP_X1 -> duplicate(1, 1);
                case DUP_X2 -> duplicate(1, 2);
                case DUP2 -> duplicate(2, 0);
                case DUP2_X1 -> duplicate(2, 1);
                case DUP2_X2 -> duplicate(2, 2);
                case SWAP -> Collections.reverse(top(2));
                default -> {
                    Effect effect = effectOf(instruction);
                    top(effect.pops).clear();
                    stack.addAll(Collections.nCopies(effect.pushes, UNKNOWN));
                }
            }
        }
    }

    private void store(int slot, Operand value) {
        locals.compute(slot, (_, _) -> value.isKnown() ? value : null);
    }

    private List<Operand> top(int slots) {
        return stack.subList(stack.size() - slots, stack.size());
    }

    private void duplicate(int slots, int skipped) {
        stack.addAll(stack.size() - slots - skipped, List.copyOf(top(slots)));
    }

    private record Effect(int pops, int pushes) {}

    private static Effect effectOf(Instruction instruction) {
        Opcode opcode = instruction.opcode();
        return switch (instruction) {
            case LoadInstruction load -> new Effect(0, load.typeKind().slotSize());
            case ConstantInstruction constant ->
                new Effect(0, constant.typeKind().slotSize());
            case ArrayLoadInstruction load -> new Effect(2, load.typeKind().slotSize());
            case ArrayStoreInstruction store -> new Effect(2 + store.typeKind().slotSize(), 0);
            case ConvertInstruction convert ->
                new Effect(convert.fromType().slotSize(), convert.toType().slotSize());
            case OperatorInstruction operator ->
                ofOperator(opcode, operator.typeKind().slotSize());
            case FieldInstruction field ->
                ofField(opcode, TypeKind.from(field.typeSymbol()).slotSize());
            case InvokeInstruction call -> ofCall(call.typeSymbol(), opcode == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction call -> ofCall(call.typeSymbol(), 0);
            case NewMultiArrayInstruction array -> new Effect(array.dimensions(), 1);
            case BranchInstruction _ -> ofBranch(opcode);
            default ->
                switch (opcode) {
                    case NEW -> new Effect(0, 1);
                    case NEWARRAY, ANEWARRAY, INSTANCEOF -> new Effect(1, 1);
                    case POP, MONITORENTER, MONITOREXIT, TABLESWITCH, LOOKUPSWITCH -> new Effect(1, 0);
                    case POP2 -> new Effect(2, 0);
                    default -> new Effect(0, 0);
                };
        };
    }

    private static Effect ofOperator(Opcode opcode, int size) {
        return switch (opcode) {
            case ARRAYLENGTH -> new Effect(1, 1);
            case INEG, LNEG, FNEG, DNEG -> new Effect(size, size);
            case LSHL, LSHR, LUSHR -> new Effect(3, 2);
            case LCMP, DCMPL, DCMPG -> new Effect(4, 1);
            default -> new Effect(2 * size, size);
        };
    }

    private static Effect ofField(Opcode opcode, int size) {
        return switch (opcode) {
            case GETSTATIC -> new Effect(0, size);
            case PUTSTATIC -> new Effect(size, 0);
            case GETFIELD -> new Effect(1, size);
            default -> new Effect(1 + size, 0);
        };
    }

    private static Effect ofCall(MethodTypeDesc type, int receivers) {
        int arguments = type.parameterList().stream()
                .mapToInt(parameter -> TypeKind.from(parameter).slotSize())
                .sum();
        return new Effect(
                receivers + arguments, TypeKind.from(type.returnType()).slotSize());
    }

    private static Effect ofBranch(Opcode opcode) {
        return switch (opcode) {
            case GOTO, GOTO_W -> new Effect(0, 0);
            case IF_ICMPEQ, IF_ICMPNE, IF_ICMPLT, IF_ICMPGE, IF_ICMPGT, IF_ICMPLE, IF_ACMPEQ, IF_ACMPNE ->
                new Effect(2, 0);
            default -> new Effect(1, 0);
        };
    }
}
