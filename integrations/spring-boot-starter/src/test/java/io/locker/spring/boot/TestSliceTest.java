package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.boot.test.autoconfigure.web.servlet.WebMvcTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RestController;

class TestSliceTest {
    @JdbcTest(
            properties = {"spring.flyway.enabled=false", "spring.liquibase.enabled=false", "spring.main.banner-mode=off"
            })
    @ContextConfiguration(classes = LockerPropertiesTest.Job.class)
    static class Slice {}

    @WebMvcTest(properties = "spring.main.banner-mode=off")
    @ContextConfiguration(classes = Page.class)
    static class WebSlice {}

    @TestPropertySource(properties = "locker.use=data-source")
    @ContextConfiguration(classes = {LockerPropertiesTest.Job.class, LockerAutoConfiguration.class})
    static class WithoutDatabase {}

    @RestController
    static class Page {
        private final CurrentHolds holds;

        Page(CurrentHolds holds) {
            this.holds = holds;
        }

        @ModelAttribute("held")
        public String held() {
            return holds.get("page").name().value();
        }

        @GetMapping("/")
        @Locked("page")
        public String show(@ModelAttribute("held") String held) {
            return held;
        }

        @GetMapping("/guarded")
        @Locked(value = "page", guard = true)
        @Transactional
        public String guarded() {
            return held();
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

    @Test
    void aLockedMethodTakesItsLockInASlice() {
        try (var context = (ConfigurableApplicationContext)
                new TestContextManager(Slice.class).getTestContext().getApplicationContext()) {
            assertThat(context.getBean(LockerPropertiesTest.Job.class).isLocked(null))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/guarded"})
    @Tag("ci")
    void aHandlerRunsUnderItsLockInASliceWithoutTransactions(String path) throws Exception {
        TestContext test = new TestContextManager(WebSlice.class).getTestContext();
        try {
            var result = test.getApplicationContext()
                    .getBean(MockMvc.class)
                    .perform(MockMvcRequestBuilders.get(path))
                    .andReturn();
            assertThat(result.getResponse().getContentAsString()).isEqualTo("page");
        } finally {
            test.markApplicationContextDirty(null);
        }
    }
}
