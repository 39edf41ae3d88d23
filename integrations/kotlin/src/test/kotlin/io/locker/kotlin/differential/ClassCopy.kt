package io.locker.kotlin.differential

import java.lang.invoke.MethodHandles
import java.util.concurrent.atomic.AtomicInteger
import kotlin.reflect.KClass
import org.springframework.asm.AnnotationVisitor
import org.springframework.asm.ClassReader
import org.springframework.asm.ClassVisitor
import org.springframework.asm.ClassWriter
import org.springframework.asm.MethodVisitor
import org.springframework.asm.Opcodes
import org.springframework.asm.Type

/** An annotation. Its type is a name, because some exist only in the newest Spring. */
data class Mark(val type: String, val attributes: Map<String, Any> = emptyMap()) {
    constructor(type: KClass<out Annotation>, vararg attributes: Pair<String, Any>) :
        this(type.java.name, attributes.toMap())

    fun writeTo(open: (descriptor: String) -> AnnotationVisitor) {
        val annotation = open("L${type.replace('.', '/')};")
        attributes.forEach { (name, value) -> write(annotation, name, value) }
        annotation.visitEnd()
    }

    private fun write(target: AnnotationVisitor, name: String?, value: Any?) {
        when (value) {
            is Mark -> value.writeTo { target.visitAnnotation(name, it) }
            is List<*> -> target.visitArray(name).also { array -> value.forEach { write(array, null, it) } }.visitEnd()
            else -> target.visit(name, value)
        }
    }
}

/** An open copy of a class of this package, with annotations on it, on one method, and on that method's parameters. */
data class ClassCopy(
    val template: KClass<*>,
    val onClass: List<Mark>,
    val method: String = "",
    val onMethod: List<Mark> = emptyList(),
    val onParameters: List<List<Mark>> = emptyList(),
    val isKotlin: Boolean = false,
) {
    fun define(): Class<*> {
        val original = Type.getInternalName(template.java)
        val writer = ClassWriter(0)
        val reader = template.java.getResourceAsStream("/$original.class")!!.use { ClassReader(it) }
        reader.accept(Copier(writer, original, original + NUMBERS.incrementAndGet()), ClassReader.SKIP_DEBUG)
        return MethodHandles.lookup().defineClass(writer.toByteArray())
    }

    private inner class Copier(writer: ClassWriter, val original: String, val copy: String) :
        ClassVisitor(Opcodes.ASM9, writer) {

        override fun visit(version: Int, access: Int, name: String, type: String?, base: String, all: Array<String>?) {
            cv.visit(version, opened(access), copy, type, base, all)
            onClass.forEach { mark -> mark.writeTo { cv.visitAnnotation(it, true) } }
        }

        /** A template's only annotation is Kotlin's metadata, which names the class. */
        override fun visitAnnotation(descriptor: String, visible: Boolean) =
            if (isKotlin) Renamer(cv.visitAnnotation(descriptor, visible), "L$original;", "L$copy;") else null

        override fun visitMethod(access: Int, name: String, type: String, generic: String?, thrown: Array<String>?) =
            cv.visitMethod(opened(access), name, type, generic, thrown).also { if (name == method) annotate(it, type) }

        private fun annotate(target: MethodVisitor, type: String) {
            PARAMETERS.take(Type.getArgumentTypes(type).size).forEach { target.visitParameter(it, 0) }
            onMethod.forEach { mark -> mark.writeTo { target.visitAnnotation(it, true) } }
            onParameters.forEachIndexed { at, marks ->
                marks.forEach { mark -> mark.writeTo { target.visitParameterAnnotation(at, it, true) } }
            }
        }

        private fun opened(access: Int) = access and Opcodes.ACC_FINAL.inv()
    }

    private class Renamer(next: AnnotationVisitor, val from: String, val to: String) :
        AnnotationVisitor(Opcodes.ASM9, next) {

        override fun visit(name: String?, value: Any) = av.visit(name, if (value == from) to else value)

        override fun visitArray(name: String): AnnotationVisitor = Renamer(av.visitArray(name), from, to)
    }

    private companion object {
        val NUMBERS = AtomicInteger()
        val PARAMETERS = listOf("id", "note", "completion")
    }
}
