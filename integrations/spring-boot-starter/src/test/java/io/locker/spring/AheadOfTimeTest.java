package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ContextAotProcessor;
import org.springframework.context.support.GenericApplicationContext;

/** The check for calls on {@code this} lets an application start from the code that Spring generates ahead of time. */
@Tag("ci")
final class AheadOfTimeTest {
    static class Stock {
        private final Locker locker;

        Stock(Locker locker) {
            this.locker = locker;
        }

        @Locked("stock")
        public boolean outer() {
            return inner();
        }

        @Locked("stock")
        public boolean inner() {
            return !locker.lock("stock").inspect().isFree();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Client {
        @Bean
        Locker locker() {
            return Locker.open("memory:");
        }
    }

    /** Generating changes static state of Spring, so it has a process of its own. */
    static final class Build extends ContextAotProcessor {
        private Build(Path output) {
            super(
                    Stock.class,
                    Settings.builder()
                            .sourceOutput(output)
                            .resourceOutput(output)
                            .classOutput(output)
                            .groupId("test")
                            .artifactId("stock")
                            .build());
        }

        @Override
        protected GenericApplicationContext prepareApplicationContext(Class<?> main) {
            AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
            context.register(Client.class, main, LockerAutoConfiguration.class);
            return context;
        }

        static void main(String[] arguments) throws IOException {
            Path output = Path.of(arguments[0]);
            Files.writeString(
                    output.resolve("initializer"), new Build(output).process().reflectionName());
            try (Stream<Path> files = Files.walk(output)) {
                Stream<String> sources = files.map(Path::toString).filter(file -> file.endsWith(".java"));
                String[] options =
                        Stream.concat(Stream.of("-proc:none"), sources).toArray(String[]::new);
                System.exit(ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
            }
        }
    }

    static final class Application {
        @SuppressWarnings("unchecked") // the type of the generated class
        static void main(String[] arguments) throws ClassNotFoundException {
            try (GenericApplicationContext context = new GenericApplicationContext()) {
                Class<?> generated = Class.forName(arguments[0]);
                ((ApplicationContextInitializer<GenericApplicationContext>) BeanUtils.instantiateClass(generated))
                        .initialize(context);
                context.refresh();
                System.out.println("locked=" + context.getBean(Stock.class).outer());
            }
        }
    }

    @Test
    void aLockedMethodMayCallAnotherOnThis(@TempDir Path output) throws IOException {
        TestProcess.java(List.of(), Build.class, output.toString())
                .run(Duration.ofMinutes(10))
                .requireSuccess();
        String classPath = System.getProperty("java.class.path") + File.pathSeparator + output;
        List<String> options = List.of("-cp", classPath, "-Dspring.aot.enabled=true");
        String initializer = Files.readString(output.resolve("initializer"));

        assertThat(TestProcess.java(options, Application.class, initializer)
                        .run()
                        .requireSuccess())
                .contains("locked=true");
    }
}
