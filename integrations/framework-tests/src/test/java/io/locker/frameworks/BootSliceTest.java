package io.locker.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.Hold;
import io.locker.spring.CurrentHolds;
import io.locker.spring.Locked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RestController;

class BootSliceTest {
    @JdbcTest(properties = "spring.main.banner-mode=off")
    @ContextConfiguration(classes = Job.class)
    static class Slice {}

    @WebMvcTest(properties = "spring.main.banner-mode=off")
    @ContextConfiguration(classes = Page.class)
    static class WebSlice {}

    static class Job {
        @Locked("job")
        public boolean isLocked(@Nullable Hold hold) {
            return hold != null;
        }
    }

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
    void aLockedMethodTakesItsLockInASlice() {
        try (var context = (ConfigurableApplicationContext)
                new TestContextManager(Slice.class).getTestContext().getApplicationContext()) {
            assertThat(context.getBean(Job.class).isLocked(null)).isTrue();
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
