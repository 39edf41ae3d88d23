package io.locker.spring.method;

import static io.locker.spring.method.Operand.Plain.THIS;
import static io.locker.spring.method.Operand.Plain.UNDER_CONSTRUCTION;
import static io.locker.spring.method.Operand.Plain.UNKNOWN;

import io.locker.spring.method.Operand.Closure;
import io.locker.spring.method.OperandFlow.Use;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches the code of a bean for a call of a locked method whose receiver is certainly {@code this}.
 *
 * <p>The search follows {@code this} into the bean's other methods, static methods, lambdas, method references and
 * inner classes. It does not follow it into another object, or through a field of the bean, which may as well hold the
 * proxy. A lambda counts as called where it is created. If it goes straight into a private field, it counts as called
 * where that field is read. One that goes into a collection, or that a default method such as {@code andThen} returns,
 * is not known to be called. Not thread-safe.
 */
final class ThisCalls {
    /** Ends the search in classes that create instances of themselves. */
    private static final int MAX_CLOSURE_DEPTH = 4;

    private static final Pattern STORES_IN_COLLECTION =
            Pattern.compile("java/util/(concurrent/)?\\w*(Map|List|Set)\\.(of|entry|put|putIfAbsent|add)");

    private final ClassFiles files;
    private final String bean;
    private final List<ClassModel> hierarchy;
    private final Predicate<MethodModel> isLocked;
    private final Set<Call> seen = new HashSet<>();
    private final Deque<Step> pending = new ArrayDeque<>();
    private final Map<String, List<Step>> storedInField = new HashMap<>();
    private final Set<String> readFields = new HashSet<>();

    private record Call(MethodModel method, List<Operand> arguments) {}

    private record Step(Call call, MethodModel caller, int line) {}

    /** A call of a locked method, which is at a line of the caller. */
    record Found(MethodModel locked, MethodModel caller, int line) {}

    ThisCalls(ClassFiles files, String bean, Predicate<MethodModel> isLocked) {
        this.files = files;
        this.bean = bean;
        this.isLocked = isLocked;
        hierarchy = files.hierarchyOf(bean);
    }

    /** Searches what a method without a lock can reach, apart from the code that an earlier search has covered. */
    Optional<Found> from(MethodModel entry) {
        pending.add(new Step(new Call(entry, List.of(THIS)), entry, 0));
        while (!pending.isEmpty()) {
            Step step = pending.remove();
            Call call = step.call;
            if (call.arguments.getFirst() == THIS && isLocked.test(call.method)) {
                return Optional.of(new Found(call.method, step.caller, step.line));
            }
            if (seen.add(call) && !isLocked.test(call.method)) {
                OperandFlow.usesIn(call.method, call.arguments, this::resultOf)
                        .forEach(use -> follow(use, call.method));
            }
        }
        return Optional.empty();
    }

    private void follow(Use use, MethodModel caller) {
        if (use.instruction() instanceof FieldInstruction field && field.opcode() == Opcode.GETFIELD) {
            String name = field.name().stringValue();
            if (use.operands().getFirst() == THIS && readFields.add(name)) {
                pending.addAll(storedInField.getOrDefault(name, List.of()));
            }
            return;
        }
        if (createsClosure(use.instruction(), use.operands()) && (isCollected(use) || isCombined(use, caller))) {
            return;
        }
        List<Step> steps =
                callsOf(use).map(call -> new Step(call, caller, use.line())).toList();
        if (createsClosure(use.instruction(), use.operands())
                && use.next() instanceof FieldInstruction field
                && field.opcode() == Opcode.PUTFIELD
                && !readFields.contains(field.name().stringValue())
                && hasFlag(field, AccessFlag.PRIVATE)) {
            storedInField
                    .computeIfAbsent(field.name().stringValue(), _ -> new ArrayList<>())
                    .addAll(steps);
        } else {
            pending.addAll(steps);
        }
    }

    private static boolean isCollected(Use closure) {
        return closure.rest().stream()
                .takeWhile(next -> next.opcode() != Opcode.PUTFIELD && !(next instanceof StoreInstruction))
                .filter(InvokeInstruction.class::isInstance)
                .map(InvokeInstruction.class::cast)
                .limit(1)
                .anyMatch(call -> STORES_IN_COLLECTION
                        .matcher(call.owner().asInternalName() + "."
                                + call.name().stringValue())
                        .matches());
    }

    private static boolean isCombined(Use closure, MethodModel caller) {
        return closure.next().opcode() == Opcode.ARETURN
                && caller.parent()
                        .filter(type -> type.flags().has(AccessFlag.INTERFACE))
                        .isPresent();
    }

    private static boolean createsClosure(Instruction instruction, List<Operand> operands) {
        return instruction instanceof InvokeDynamicInstruction
                || (instruction instanceof InvokeInstruction call
                        && call.name().equalsString(ConstantDescs.INIT_NAME)
                        && !operands.getFirst().isKnown());
    }

    private Stream<Call> callsOf(Use use) {
        List<Operand> operands = use.operands();
        return switch (use.instruction()) {
            case InvokeInstruction call
            when createsClosure(call, operands) ->
                resultOf(call, operands) instanceof Closure closure ? callbacksOf(closure) : Stream.empty();
            case InvokeInstruction call ->
                callOf(call.opcode(), call.owner().asInternalName(), signatureOf(call), operands).stream();
            case InvokeDynamicInstruction lambda
            when lambda.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                    && lambda.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body ->
                callOf(body, operands).stream();
            default -> Stream.empty();
        };
    }

    private static String signatureOf(InvokeInstruction call) {
        return call.name().stringValue() + call.type().stringValue();
    }

    private Optional<Call> callOf(DirectMethodHandleDesc body, List<Operand> captured) {
        String descriptor = body.owner().descriptorString();
        String owner = descriptor.substring(1, descriptor.length() - 1);
        String signature = body.methodName() + body.lookupDescriptor();
        return switch (body.kind()) {
            case STATIC, INTERFACE_STATIC -> callOf(Opcode.INVOKESTATIC, owner, signature, captured);
            case SPECIAL, INTERFACE_SPECIAL -> callOf(Opcode.INVOKESPECIAL, owner, signature, captured);
            case VIRTUAL, INTERFACE_VIRTUAL -> callOf(Opcode.INVOKEVIRTUAL, owner, signature, captured);
            default -> Optional.empty();
        };
    }

    /** Returns nothing if the method that would run is not certain. */
    private Optional<Call> callOf(Opcode opcode, String owner, String signature, List<Operand> arguments) {
        Operand receiver = arguments.getFirst();
        if (opcode == Opcode.INVOKESTATIC ? owner.startsWith("java/") : !receiver.isKnown()) {
            return Optional.empty();
        }
        Optional<MethodModel> declared = files.resolve(owner, signature);
        boolean isExact = opcode == Opcode.INVOKESTATIC
                || opcode == Opcode.INVOKESPECIAL
                || declared.filter(method -> method.flags().has(AccessFlag.PRIVATE))
                        .isPresent();
        String type = receiver instanceof Closure closure ? closure.type() : bean;
        return (isExact ? declared : files.resolve(type, signature)).map(method -> new Call(method, arguments));
    }

    /** Whoever gets a closure can call the methods with which it overrides those of its supertypes. */
    private Stream<Call> callbacksOf(Closure closure) {
        List<ClassModel> types = files.hierarchyOf(closure.type());
        List<String> inherited = types.stream()
                .skip(1)
                .flatMap(type -> type.methods().stream())
                .filter(method -> !method.methodName().stringValue().startsWith("<"))
                .map(ClassFiles::signatureOf)
                .toList();
        return types.getFirst().methods().stream()
                .filter(method -> !method.flags().has(AccessFlag.STATIC))
                .filter(method -> inherited.contains(ClassFiles.signatureOf(method)))
                .map(method -> new Call(method, List.of(closure)));
    }

    private Operand resultOf(Instruction instruction, List<Operand> operands) {
        if (instruction instanceof FieldInstruction field
                && field.opcode() == Opcode.GETFIELD
                && operands.getFirst() instanceof Closure closure) {
            return closure.fields().getOrDefault(field.name().stringValue(), UNKNOWN);
        }
        if (instruction instanceof InvokeInstruction call && createsClosure(call, operands) && isNested(call)) {
            List<Operand> arguments = new ArrayList<>(operands);
            arguments.set(0, UNDER_CONSTRUCTION);
            Closure closure = new Closure(call.owner().asInternalName(), fieldsSetBy(call, arguments));
            return closure.fields().isEmpty() || closure.depth() > MAX_CLOSURE_DEPTH ? UNKNOWN : closure;
        }
        return UNKNOWN;
    }

    /** Compares names, because the lambdas of Kotlin are no members of their class's nest. */
    private boolean isNested(InvokeInstruction constructor) {
        String name = constructor.owner().asInternalName();
        return hierarchy.stream()
                .anyMatch(outer -> name.startsWith(outer.thisClass().asInternalName() + "$"));
    }

    private Map<String, Operand> fieldsSetBy(InvokeInstruction constructor, List<Operand> arguments) {
        Map<String, Operand> fields = new HashMap<>();
        List<Use> uses = files.resolve(constructor.owner().asInternalName(), signatureOf(constructor))
                .map(method -> OperandFlow.usesIn(method, arguments, (_, _) -> UNKNOWN))
                .orElse(List.of());
        for (Use use : uses) {
            Operand last = use.operands().getLast();
            if (use.operands().getFirst() != UNDER_CONSTRUCTION) {
                continue;
            }
            if (use.instruction() instanceof InvokeInstruction call
                    && call.name().equalsString(ConstantDescs.INIT_NAME)) {
                fields.putAll(fieldsSetBy(call, use.operands()));
            } else if (use.instruction() instanceof FieldInstruction field
                    && last.isKnown()
                    && last != UNDER_CONSTRUCTION
                    && hasFlag(field, AccessFlag.FINAL)) {
                fields.put(field.name().stringValue(), last);
            }
        }
        return fields;
    }

    private boolean hasFlag(FieldInstruction access, AccessFlag flag) {
        return files.find(access.owner().asInternalName()).stream()
                .flatMap(type -> type.fields().stream())
                .filter(field -> field.fieldName().equalsString(access.name().stringValue()))
                .map(FieldModel::flags)
                .anyMatch(flags -> flags.has(flag));
    }
}
