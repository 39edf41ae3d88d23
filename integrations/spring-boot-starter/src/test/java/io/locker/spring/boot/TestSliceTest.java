package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

class TestSliceTest {
    @TestPropertySource(properties = "locker.use=data-source")
    @ContextConfiguration(classes = {LockerPropertiesTest.Job.class, LockerAutoConfiguration.class})
    static class WithoutDatabase {}

    @RestController
    static class Page {
        private final CurrentHolds holds;

        Page(CurrentHolds holds) {
            this.holds = holds;
        }

        @GetMapping("/guarded")
        @Locked(value = "page", guard = true)
        @Transactional
        public String guarded() {
            return holds.get("page").name().value();
        }
    }

    @Test
    void onlyATestStartsWithoutTheConnectionThatItsPropertiesName() {
        try (var context = (ConfigurableApplicationContext)
                new TestContextManager(WithoutDatabase.class).getTestContext().getApplicationContext()) {
            assertThat(context.getBean(LockerPropertiesTest.Job.class).isLocked(null))
                    .isTrue();
        }
        new ApplicationContextRunner()
                .withUserConfiguration(LockerAutoConfiguration.class)
                .withPropertyValues("locker.use=data-source")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("needs a DataSource bean"));
    }

    @Test
    void outsideATestAGuardWithoutTransactionsFails() {
        new ApplicationContextRunner()
                .withUserConfiguration(LockerAutoConfiguration.class, Page.class)
                .withPropertyValues("locker.at=memory:")
                .run(context -> assertThatThrownBy(context.getBean(Page.class)::guarded)
                        .hasMessageContaining("needs a JPA or JDBC transaction"));
    }
}
