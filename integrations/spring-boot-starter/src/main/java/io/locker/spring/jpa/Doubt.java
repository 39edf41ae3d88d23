package io.locker.spring.jpa;

/** The cases in which Locker cannot prove that a call loses an update, nor that it does not. */
enum Doubt {
    COLLECTION("A @Locked method can reach a collection that was fetched before the lock, and may be out of date."
            + " Take the lock before loading, or query the elements inside the method."),
    OUTDATED("A @Locked method uses an entity that differs from its row. Locker does not refresh entities, so take the"
            + " lock before loading."),
    VERSION("A @Locked method uses a @Version entity that another transaction has changed, so writing it fails as it"
            + " does without the lock. Take the lock before loading, or retry the request."),
    UNCOMPARABLE("@Locked cannot compare an entity with its row, so the method may see an old state. Take the lock"
            + " before loading."),
    UNOBSERVED("@Locked cannot see the results of queries with this version of Spring, so the method may see an old"
            + " state. Take the lock before loading, or upgrade Locker."),
    DETACHED("A @Locked method merges a detached argument without a version, which can overwrite a newer row. Pass its"
            + " id, and load the entity inside the method."),
    CALLERS_WRITE("A flush in a @Locked method overwrites a newer row with a change that the caller made before the"
            + " lock. Take the lock before loading.");

    private final String text;

    Doubt(String text) {
        this.text = text;
    }

    void warn(EntityRules rules, String fields) {
        rules.warn(text, fields);
    }
}
