package io.locker.server.groups;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.locker.fuzz.RefusalChecks;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Addresses of directories, and the lines of {@code group.byname}. No directory is asked. */
@Tag("ci")
class GroupDirectorySettingsFuzzTest {
    static Stream<byte[]> texts() {
        return Stream.of(
                        "nis://localhost:111/d?ypservPort=834&refreshSeconds=5",
                        "ldap://localhost/ou=a%20b,dc=c?ca=f&bindDn=cn=a&passwordFile=p",
                        "writers:x:50:ann,bob")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void anyInputIsReadOrRefused(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        RefusalChecks.checkSame(false, NisGroupDirectory.usersOf(text).contains(""));
        try {
            GroupDirectorySettings.parse(text, Set.of("writers"));
        } catch (IllegalArgumentException e) {
            RefusalChecks.check(e);
        }
    }
}
