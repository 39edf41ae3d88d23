package io.locker.ui.web;

/** Ends the handling of a request with an error. */
final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    RefusedException(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static RefusedException badRequest(String message) {
        return new RefusedException(400, "bad-request", message);
    }

    UiResponse response() {
        return UiResponse.error(status, code, String.valueOf(getMessage()));
    }
}
