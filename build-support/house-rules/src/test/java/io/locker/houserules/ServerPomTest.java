package io.locker.houserules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Maven ignores the parent's exclusions for a consumer, unless the server declares the dependency itself. */
final class ServerPomTest {
    @Test
    void theExclusionsOfTheRaftLibrariesReachAConsumer() {
        assertThat(raftLibraries("server/pom.xml")).contains("bolt").containsAll(raftLibraries("pom.xml"));
    }

    private static List<String> raftLibraries(String pom) {
        var project = Poms.read(Repository.here().root().resolve(pom)).getDocumentElement();
        return Poms.elements(project, "dependency").stream()
                .filter(dependency -> Poms.child(dependency, "groupId").startsWith("com.alipay.sofa"))
                .map(dependency -> Poms.child(dependency, "artifactId"))
                .toList();
    }
}
