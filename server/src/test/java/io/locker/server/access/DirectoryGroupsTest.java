package io.locker.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.NotPermittedException;
import io.locker.server.groups.GroupDirectorySettings;
import io.locker.service.ServiceMessage;
import io.locker.testkit.Await;
import io.locker.testsupport.server.LdapLaunchConfig;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Access rules whose groups come from real directories. */
@Tag("ci")
class DirectoryGroupsTest {
    private static final String ALLOW = "\nallow @writers acquire a/*\n";

    @TempDir
    private Path folder;

    private static UserTestClient admitted(AccessControlledNode node, String user) {
        UserTestClient client = node.guest(user);
        assertThat(client.inspect("a/1")).isInstanceOf(ServiceMessage.LockInspected.class);
        return client;
    }

    @Test
    void aUserRemovedFromAGroupInNisIsDisconnected() {
        try (TestServer nis = TestServers.own(NisLaunchConfig.master(List.of(), List.of("writers:x:50:dave,ann")));
                AccessControlledNode node = new AccessControlledNode(
                        folder,
                        "group writers carol\ndirectory " + nis.url() + "?refreshSeconds=1 writers none" + ALLOW,
                        "ann",
                        "bob",
                        "carol")) {
            UserTestClient ann = admitted(node, "ann");
            UserTestClient carol = admitted(node, "carol");
            assertThatThrownBy(() -> node.guest("bob")).isInstanceOf(NotPermittedException.class);

            NisLaunchConfig.shell(nis, "echo writers:x:50:bob >/var/source/group; make -C /var/yp/locker.test group");

            Await.until("ann is cut off", ann::isEnded);
            admitted(node, "bob");
            assertThat(carol.isEnded()).isFalse();
        }
    }

    @Test
    @Tag("slow")
    void aGroupMovesToLdapAndEmptiesWhenLdapStaysDown() {
        String group = "dn: cn=writers,dc=test\nobjectClass: posixGroup\ngidNumber: 1\nmemberUid: ann\n";
        try (TestServer ldap = TestServers.own(new LdapLaunchConfig("", group, "ldap"));
                AccessControlledNode node =
                        new AccessControlledNode(folder, "group writers ann bob" + ALLOW, "ann", "bob")) {
            UserTestClient ann = admitted(node, "ann");
            UserTestClient bob = admitted(node, "bob");

            node.write(
                    "rules", "directory " + ldap.url() + "/dc=test?refreshSeconds=1&maxAgeSeconds=10 writers" + ALLOW);
            Await.until("bob is cut off", bob::isEnded);
            assertThat(ann.inspect("a/1")).isInstanceOf(ServiceMessage.LockInspected.class);

            ldap.freeze();
            Await.until("ann is cut off", ann::isEnded);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nis://localhost/d                          | directory ADDRESS GROUPS
            nis://localhost/d @g                       | A user name must
            http://localhost/d g                       | must begin with nis://
            nis://192.0.2.1/d g                        | insecure=true
            ldap://192.0.2.1/dc=a g                    | insecure=true
            ldap://localhost g                         | one server and a base
            ldap://localhost/a g                       | not a distinguished name
            ldaps://localhost/dc=a?ca=f g              | StartTLS
            ldap://localhost/dc=a?bindDn=cn=a g        | must be set together
            ldap://localhost/dc=a?password=a g         | does not support
            nis://localhost/d?refreshSeconds=0 g       | between 1 and 9999999 seconds
            nis://localhost/d?maxAgeSeconds=30 g       | shorter than the maximum age
            """)
    void anInvalidDirectoryIsRefusedWithItsLineNumber(String directive, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AccessRules.parse("\ndirectory " + directive))
                .withMessageContainingAll(why, "line=2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ldaps://192.0.2.1/dc=a",
                "ldap://192.0.2.1/dc=a?ca=f",
                "nis://192.0.2.1/d?insecure=true",
                "nis://192.0.2.1/d?insecure=TRUE"
            })
    void aRemoteDirectoryNeedsTlsOrAnExplicitOptOut(String address) {
        assertThat(AccessRules.parse("directory " + address + " writers # remark" + ALLOW)
                        .directories())
                .singleElement()
                .extracting(GroupDirectorySettings::groups)
                .isEqualTo(Set.of("writers"));
    }
}
