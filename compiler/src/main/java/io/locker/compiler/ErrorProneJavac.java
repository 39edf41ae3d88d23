package io.locker.compiler;

import com.google.errorprone.ErrorProneJavaCompiler;
import com.google.errorprone.scanner.BuiltInCheckerSuppliers;
import com.google.errorprone.scanner.ScannerSupplier;
import com.uber.nullaway.NullAway;
import javax.inject.Named;
import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/**
 * The JDK's compiler with Error Prone and NullAway, for Maven's {@code compilerId}. Maven loads it once for all
 * modules. As a plugin of javac, Error Prone would be loaded and warmed up again for each set of sources, which takes
 * longer than its checks.
 */
@Named("javac-with-error-prone")
public final class ErrorProneJavac extends JavacCompiler {

    /** For Maven. */
    public ErrorProneJavac() {}

    @Override
    protected InProcessCompiler inProcessCompiler() {
        return new JavaxToolsCompiler() {
            @Override
            protected JavaCompiler newJavaCompiler() {
                return new ErrorProneJavaCompiler(BuiltInCheckerSuppliers.defaultChecks()
                        .plus(ScannerSupplier.fromBugCheckerClasses(NullAway.class)));
            }
        };
    }
}
