package io.locker.guards.redis;

import io.locker.internal.text.ResourceText;

/** The texts of the scripts. */
final class ScriptTexts {
    static final String CLEAN_UP = read("clean-up.lua");
    static final String CLEAN_UP_SHA = RedisScript.digest(CLEAN_UP);

    private static final String GUARD = read("guard.lua");

    private ScriptTexts() {}

    /** The script that runs a body after the check. */
    static String guarding(String body) {
        return GUARD.replace("$body", body);
    }

    private static String read(String name) {
        return ResourceText.read(name, ScriptTexts.class.getResourceAsStream(name));
    }
}
