package program;

import io.locker.Locker;
import io.locker.spring.Locked;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** A test without auto-configuration, such as a {@code @JdbcTest}. */
@ContextConfiguration(classes = TestSlice.Service.class)
@TestPropertySource(properties = "spring.boot.enableautoconfiguration=false")
final class TestSlice implements Standalone {
    static class Service {
        @Autowired
        private Locker locker;

        @Locked("slice")
        public String work() {
            return Expect.stateOf(locker, "slice");
        }
    }

    @Override
    public void check() {
        ApplicationContext context =
                new TestContextManager(TestSlice.class).getTestContext().getApplicationContext();
        try (ConfigurableApplicationContext open = (ConfigurableApplicationContext) context) {
            Expect.equal("held", open.getBean(Service.class).work());
        }
    }
}
