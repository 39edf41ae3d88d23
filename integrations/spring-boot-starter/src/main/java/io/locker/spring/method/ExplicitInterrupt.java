package io.locker.spring.method;

import io.locker.spring.Locked;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Finds out whether {@link Locked#interruptOnLoss()} is written out, which a coroutine needs to be interrupted.
 * Reflection cannot tell that from the default, so this reads the class file.
 */
final class ExplicitInterrupt extends ClassVisitor {
    /** The method whose annotations count, or null for those of the class. */
    private final @Nullable Method method;

    private boolean found;

    private ExplicitInterrupt(@Nullable Method method) {
        super(SpringAsmInfo.ASM_VERSION);
        this.method = method;
    }

    /** Also looks at the method's overridden declarations, and into the application's own annotations. */
    static boolean isOn(Method method) {
        MergedAnnotation<Locked> locked =
                MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).get(Locked.class);
        return locked.getSource() instanceof Method annotated
                && (new ExplicitInterrupt(annotated).isIn(annotated.getDeclaringClass())
                        || locked.getMetaTypes().stream().anyMatch(type -> new ExplicitInterrupt(null).isIn(type)));
    }

    private boolean isIn(Class<?> type) {
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (file != null) {
                new ClassReader(file).accept(this, ClassReader.SKIP_CODE);
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return method == null ? attributes() : null;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        if (method == null || !name.equals(method.getName()) || !descriptor.equals(Type.getMethodDescriptor(method))) {
            return null;
        }
        return new MethodVisitor(api) {
            @Override
            public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                return attributes();
            }
        };
    }

    private AnnotationVisitor attributes() {
        return new AnnotationVisitor(api) {
            @Override
            public void visit(String name, Object value) {
                found |= name.equals("interruptOnLoss");
            }
        };
    }
}
