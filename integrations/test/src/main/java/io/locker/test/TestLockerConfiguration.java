package io.locker.test;

import io.locker.Locker;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** A Spring test configuration that provides a {@link TestLocker} bean, whose {@link Locker} replaces the starter's. */
public final class TestLockerConfiguration {
    TestLockerConfiguration() {}

    @Bean
    TestLocker testLocker() {
        return new TestLocker();
    }

    @Bean(destroyMethod = "")
    @Primary
    Locker lockerUnderTest(TestLocker testLocker) {
        return testLocker.locker();
    }
}
