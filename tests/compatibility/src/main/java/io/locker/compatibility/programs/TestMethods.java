package io.locker.compatibility.programs;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.BadBytecode;
import javassist.bytecode.BootstrapMethodsAttribute;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstPool;
import javassist.bytecode.MethodInfo;

/** The test methods of a class, and the types that the code of each one uses. Overloads count as one method. */
final class TestMethods {
    private final ClassFile file;
    private final Set<String> tests = new TreeSet<>();
    private final Map<String, Uses> methods = new TreeMap<>();

    /** The top-level types that a method names, and the methods of its own class that it calls or refers to. */
    private record Uses(Set<String> types, Set<String> methods) {}

    TestMethods(ClassFile file) throws BadBytecode {
        this.file = file;
        for (MethodInfo method : file.getMethods()) {
            read(method, methods.computeIfAbsent(method.getName(), name -> new Uses(new TreeSet<>(), new TreeSet<>())));
            if (method.getAttribute(AnnotationsAttribute.visibleTag) instanceof AnnotationsAttribute annotations
                    && Stream.of(annotations.getAnnotations())
                            .anyMatch(each -> each.getTypeName().matches("org\\.junit\\..*Test(Factory)?"))) {
                tests.add(method.getName());
            }
        }
    }

    Set<String> names() {
        return tests;
    }

    /** Returns the types that a test uses, also through the methods that it calls and those that JUnit calls. */
    Set<String> typesUsedBy(String test) {
        Set<String> reached = new HashSet<>(methods.keySet());
        reached.removeAll(tests);
        methods.values().forEach(uses -> reached.removeAll(uses.methods));
        reached.add(test);
        Set<String> types = new TreeSet<>();
        for (Deque<String> unread = new ArrayDeque<>(reached); !unread.isEmpty(); ) {
            Uses uses = requireNonNull(methods.get(unread.remove()));
            types.addAll(uses.types);
            uses.methods.stream()
                    .filter(methods::containsKey)
                    .filter(reached::add)
                    .forEach(unread::add);
        }
        return types;
    }

    private void read(MethodInfo method, Uses uses) throws BadBytecode {
        // Copying a method fills the new pool with exactly the constants that the method needs.
        ConstPool pool = new ConstPool("Copy");
        new MethodInfo(pool, method.getName(), method, null);
        for (String name : pool.getClassNames()) {
            uses.types.add(Release.topLevel(name.replaceAll("^\\[+L|;$", "").replace('/', '.')));
        }
        for (int index = 1; index < pool.getSize(); index++) {
            if (pool.getTag(index) == ConstPool.CONST_Methodref) {
                addMember(pool, index, uses);
            } else if (pool.getTag(index) == ConstPool.CONST_InvokeDynamic) {
                addLambda(pool.getInvokeDynamicBootstrap(index), uses);
            }
        }
    }

    private void addLambda(int bootstrap, Uses uses) {
        ConstPool pool = file.getConstPool();
        var attribute = (BootstrapMethodsAttribute) file.getAttribute(BootstrapMethodsAttribute.tag);
        for (int argument : attribute.getMethods()[bootstrap].arguments) {
            if (pool.getTag(argument) == ConstPool.CONST_MethodHandle) {
                addMember(pool, pool.getMethodHandleIndex(argument), uses);
            }
        }
    }

    private void addMember(ConstPool pool, int member, Uses uses) {
        String owner = pool.getClassInfo(pool.getMemberClass(member));
        uses.types.add(Release.topLevel(owner));
        if (owner.equals(file.getName())) {
            uses.methods.add(pool.getUtf8Info(pool.getNameAndTypeName(pool.getMemberNameAndType(member))));
        }
    }
}
