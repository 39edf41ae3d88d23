package io.locker.spring.method;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Follows the known {@link Operand}s through all paths of one method. */
final class OperandFlow {
    private final List<Instruction> instructions = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();
    private final SortedMap<Integer, OperandFrame> frames = new TreeMap<>();
    private final TreeSet<Integer> pending = new TreeSet<>();
    private final List<ExceptionCatch> handlers;

    /**
     * An instruction that takes a known operand on all paths.
     *
     * @param line its line in the source; zero if the class file does not say
     * @param rest the instructions after it
     */
    record Use(Instruction instruction, List<Operand> operands, int line, List<Instruction> rest) {
        Instruction next() {
            return rest.getFirst();
        }
    }

    private OperandFlow(CodeModel code) {
        handlers = code.exceptionHandlers();
        int line = 0;
        for (CodeElement element : code) {
            if (element instanceof LabelTarget target) {
                positions.put(target.label(), instructions.size());
            } else if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                instructions.add(instruction);
                lines.add(line);
            }
        }
    }

    /**
     * Returns the uses in a method, in the order of its code.
     *
     * @param arguments the first slots of the receiver and the arguments
     * @param results gives the top of the stack after an instruction, from its operands
     */
    static List<Use> usesIn(
            MethodModel method, List<Operand> arguments, BiFunction<Instruction, List<Operand>, Operand> results) {
        return method.code()
                .map(code -> new OperandFlow(code).run(arguments, results))
                .orElse(List.of());
    }

    private List<Use> run(List<Operand> arguments, BiFunction<Instruction, List<Operand>, Operand> results) {
        flowTo(0, OperandFrame.atEntry(arguments));
        while (!pending.isEmpty()) {
            int at = pending.removeFirst();
            Instruction instruction = instructions.get(at);
            OperandFrame frame = Objects.requireNonNull(frames.get(at)).copy();
            for (ExceptionCatch handler : handlers) {
                if (positionOf(handler.tryStart()) <= at && at < positionOf(handler.tryEnd())) {
                    flowTo(positionOf(handler.handler()), frame.inHandler());
                }
            }
            List<Operand> operands = frame.operandsOf(instruction);
            frame.execute(instruction);
            if (operands.stream().anyMatch(Operand::isKnown)) {
                Operand result = results.apply(instruction, operands);
                if (result.isKnown()) {
                    frame.setResult(result);
                }
            }
            successorsOf(at).forEach(next -> flowTo(next, frame));
        }
        List<Use> uses = new ArrayList<>();
        frames.forEach((at, frame) -> {
            List<Operand> operands = frame.operandsOf(instructions.get(at));
            if (operands.stream().anyMatch(Operand::isKnown)) {
                uses.add(new Use(
                        instructions.get(at),
                        operands,
                        lines.get(at),
                        instructions.subList(at + 1, instructions.size())));
            }
        });
        return uses;
    }

    private void flowTo(int at, OperandFrame frame) {
        OperandFrame earlier = frames.putIfAbsent(at, frame.copy());
        if (earlier == null || earlier.merge(frame)) {
            pending.add(at);
        }
    }

    private int positionOf(Label label) {
        return positions.getOrDefault(label, instructions.size());
    }

    private Stream<Integer> successorsOf(int at) {
        return switch (instructions.get(at)) {
            case BranchInstruction jump
            when jump.opcode() == Opcode.GOTO || jump.opcode() == Opcode.GOTO_W -> Stream.of(positionOf(jump.target()));
            case BranchInstruction branch -> Stream.of(at + 1, positionOf(branch.target()));
            case TableSwitchInstruction table
            when resumesCoroutine(at) ->
                Stream.of(positionOf(table.cases().getFirst().target()));
            case TableSwitchInstruction table -> targetsOf(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> targetsOf(lookup.cases(), lookup.defaultTarget());
            case ReturnInstruction _, ThrowInstruction _, DiscontinuedInstruction _ -> Stream.empty();
            default -> Stream.of(at + 1);
        };
    }

    private Stream<Integer> targetsOf(List<SwitchCase> cases, Label otherwise) {
        return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(otherwise))
                .map(this::positionOf);
    }

    /**
     * Kotlin begins a suspending function with a switch. All cases but the first restore saved variables, and then join
     * the path of a call that did not suspend, which shows what those variables are.
     */
    private boolean resumesCoroutine(int at) {
        return instructions.get(at - 1) instanceof FieldInstruction field
                && field.name().equalsString("label")
                && field.owner().asInternalName().contains("$");
    }
}
