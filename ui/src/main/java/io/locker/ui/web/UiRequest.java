package io.locker.ui.web;

/**
 * An HTTP request from the web page.
 *
 * @param target the path relative to the page, and the query, as they were sent: {@code api/locks?q=a%2Fb}
 * @param contentType the media type of the body; empty if there is none
 * @param body the body, which is a form
 */
public record UiRequest(String method, String target, String contentType, String body) {

    /** Returns whether the request is for the API, which requires a {@link Viewer}, rather than for a static file. */
    public boolean isForApi() {
        return target.startsWith("api/");
    }

    String path() {
        int mark = target.indexOf('?');
        return mark < 0 ? target : target.substring(0, mark);
    }

    String query() {
        return target.substring(Math.min(target.length(), path().length() + 1));
    }
}
