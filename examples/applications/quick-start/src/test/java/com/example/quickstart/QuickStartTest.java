package com.example.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.test.LockerExtension;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

@SpringBootTest
@Import(TestLockerConfiguration.class)
class QuickStartTest {

    @Test
    void theJobFailsWhileTheBackendIsDown(@Autowired QuickStart job, @Autowired TestLocker locks) {
        locks.refuseRequests();
        assertThatThrownBy(job::report).isInstanceOf(BackendUnavailableException.class);
        locks.reset();
    }

    @Test
    @ExtendWith(LockerExtension.class)
    void theExtensionWorksWithBootsJUnit(TestLocker locks, Locker locker) {
        locks.holdElsewhere("report");
        assertThat(locker.lock("report").tryAcquire()).isEmpty();
    }
}
