package io.locker;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CheckReturnValue;
import io.locker.api.DistributedLock;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckReturnValueTest {

    /** A call with an effect is not marked, because a correct program may ignore its result. */
    @Test
    void exactlyTheMethodsThatOnlyDescribeALockAreMarked() {
        assertThat(Stream.of(Locker.class, DistributedLock.class).flatMap(type -> Stream.of(type.getMethods())))
                .allSatisfy(method -> assertThat(method.isAnnotationPresent(CheckReturnValue.class))
                        .as("%s", method)
                        .isEqualTo(returnsALock(method)));
    }

    private static boolean returnsALock(Method method) {
        return method.getReturnType()
                .getName()
                .matches(".*(Lock|Semaphore|Job|Election|ShardGroup|MergePoint|SingleFlight)");
    }

    @Test
    void aProgramCompilesCleanlyWithoutTheAnnotationsJar(@TempDir Path temp) throws Exception {
        Path source = Files.writeString(temp.resolve("Program.java"), """
                class Program {
                    Object reader(io.locker.Locker locker) {
                        return locker.lock("x").shared();
                    }
                }
                """);
        Path core = Path.of(
                Locker.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, output, output, "-Xlint:all", "-proc:none", "-cp", core.toString(), source.toString());

        assertThat(output.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(status).isZero();
    }
}
