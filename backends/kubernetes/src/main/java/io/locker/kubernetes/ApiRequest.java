package io.locker.kubernetes;

/**
 * A request to the API server.
 *
 * @param verb the verb as a Role names it, or {@code review} for a question about permissions
 * @param path the path and the query, encoded
 * @param body JSON; empty for none
 */
record ApiRequest(String verb, String path, String body) {

    String method() {
        return switch (verb) {
            case "create", "review" -> "POST";
            case "update" -> "PUT";
            case "delete" -> "DELETE";
            default -> "GET";
        };
    }
}
