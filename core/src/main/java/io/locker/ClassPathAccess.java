package io.locker;

import java.lang.module.ModuleDescriptor;

/**
 * Lets Locker's other jars work on the class path while the core is on the module path. Build tools arrange them so:
 * they put only the modules that a program requires on the module path, which leaves out a test dependency.
 */
final class ClassPathAccess {

    private ClassPathAccess() {}

    /** Extends the core's qualified exports to the class path, which a module declaration cannot name. */
    static void grant() {
        Module core = ClassPathAccess.class.getModule();
        if (core.isNamed()) {
            Module classPath = ClassLoader.getSystemClassLoader().getUnnamedModule();
            for (ModuleDescriptor.Exports exports : core.getDescriptor().exports()) {
                core.addExports(exports.source(), classPath);
            }
        }
    }
}
