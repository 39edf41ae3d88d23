package io.locker.linkage;

/** A Maven artifact. The group is empty where a POM tells it, and the version where a BOM does. */
record Library(String group, String artifact, String version) {

    /** Takes {@code artifact}, {@code group:artifact} or {@code group:artifact:version}. */
    static Library parse(String text) {
        String[] parts = text.split(":", -1);
        return parts.length == 1
                ? new Library("", text, "")
                : new Library(parts[0], parts[1], parts.length > 2 ? parts[2] : "");
    }

    Library managed() {
        return new Library(group, artifact, "");
    }

    String asDependency(String more) {
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s%s</dependency>"
                .formatted(group, artifact, version.isEmpty() ? "" : "<version>" + version + "</version>", more);
    }
}
