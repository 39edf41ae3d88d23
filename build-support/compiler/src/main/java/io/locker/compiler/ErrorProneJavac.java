package io.locker.compiler;

import com.google.errorprone.ErrorProneJavaCompiler;
import com.google.errorprone.scanner.BuiltInCheckerSuppliers;
import com.google.errorprone.scanner.ScannerSupplier;
import com.uber.nullaway.NullAway;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import javax.inject.Named;
import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.CompilerConfiguration;
import org.codehaus.plexus.compiler.CompilerException;
import org.codehaus.plexus.compiler.CompilerResult;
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

    /**
     * Lets one module compile at a time. All modules share Error Prone's classes, and the static initializers of some
     * of these classes form cycles, in which two threads can deadlock.
     */
    private static final Lock COMPILING = new ReentrantLock(true);

    /** Findings are warnings, so that {@code -Dmaven.compiler.failOnWarning=false} lists all of them in one build. */
    private static final List<String> OPTIONS = List.of(
            "-XDcompilePolicy=simple",
            "--should-stop=ifError=FLOW",
            "-XepAllErrorsAsWarnings",
            // It rejects an early return of List.of(), and asks for Guava's types or a copy.
            "-Xep:MixedMutabilityReturnType:OFF",
            "-XepExcludedPaths:.*/generated-sources/.*",
            "-XepOpt:NullAway:OnlyNullMarked=true",
            "-XepOpt:NullAway:JSpecifyMode=true");

    /** For Maven. */
    public ErrorProneJavac() {}

    @Override
    protected InProcessCompiler inProcessCompiler() {
        return new JavaxToolsCompiler() {
            @Override
            public CompilerResult compileInProcess(String[] arguments, CompilerConfiguration settings, String[] sources)
                    throws CompilerException {
                String[] all =
                        Stream.concat(Stream.of(arguments), OPTIONS.stream()).toArray(String[]::new);
                COMPILING.lock();
                try {
                    return super.compileInProcess(all, settings, sources);
                } finally {
                    COMPILING.unlock();
                }
            }

            @Override
            protected JavaCompiler newJavaCompiler() {
                return new ErrorProneJavaCompiler(BuiltInCheckerSuppliers.defaultChecks()
                        .plus(ScannerSupplier.fromBugCheckerClasses(NullAway.class)));
            }
        };
    }
}
