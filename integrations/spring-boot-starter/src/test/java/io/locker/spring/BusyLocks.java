package io.locker.spring;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockTimeoutException;
import io.locker.api.OutcomeUnknownException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** The handler that the first steps show. */
// region busy-handler
@RestControllerAdvice
class BusyLocks {
    @ExceptionHandler(LockTimeoutException.class)
    ProblemDetail busy() {
        return ProblemDetail.forStatus(HttpStatus.CONFLICT);
    }

    @ExceptionHandler({BackendUnavailableException.class, OutcomeUnknownException.class})
    ProblemDetail outage() {
        return ProblemDetail.forStatus(HttpStatus.SERVICE_UNAVAILABLE);
    }
}
// endregion
