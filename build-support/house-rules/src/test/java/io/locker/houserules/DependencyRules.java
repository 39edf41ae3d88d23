package io.locker.houserules;

import static io.locker.houserules.Poms.child;
import static io.locker.houserules.Poms.elements;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * The rule that a library's POM leaves an application's dependencies alone. Maven keeps only the nearest declaration of
 * an artifact, with its version and its exclusions. If that is Locker's, it also applies to the application.
 */
final class DependencyRules {

    /** These run in a JVM of their own. */
    private static final Set<String> PROGRAMS = Set.of("locker-cli", "locker-server");

    /** Drivers bring these, and the artifacts of each must agree on a version with those of the application. */
    private static final Set<String> SHARED_GROUPS =
            Set.of("io.netty", "org.slf4j", "ch.qos.logback", "com.google.protobuf", "com.google.guava");

    private static final Set<String> INTENDED = Set.of(
            // Spring would prefer HttpClient 5 to the application's HTTP client.
            "excludes software.amazon.awssdk:apache5-client from software.amazon.awssdk:dynamodb",
            // Parts of another Netty version would join the application's, and could stop it.
            "excludes io.netty:* from com.rabbitmq:amqp-client",
            "excludes io.netty:netty-tcnative-boringssl-static from org.apache.zookeeper:zookeeper",
            "excludes io.netty:netty-transport-native-epoll from org.apache.zookeeper:zookeeper",
            "excludes io.netty:netty-buffer from io.netty:netty-transport-native-epoll",
            "excludes io.netty:netty-common from io.netty:netty-transport-native-epoll",
            "excludes io.netty:netty-transport from io.netty:netty-transport-native-epoll",
            "excludes io.netty:netty-transport-native-unix-common from io.netty:netty-transport-native-epoll",
            "overrides the application's version of io.netty:netty-transport-native-epoll");

    private DependencyRules() {}

    static List<String> librariesLeaveApplicationsAlone(Repository repository) {
        List<String> breaches = new ArrayList<>();
        Element top = Poms.read(repository.root().resolve("pom.xml")).getDocumentElement();
        for (Element module : elements(top, "module")) {
            Path file = repository.root().resolve(module.getTextContent()).resolve("pom.xml");
            Element pom = Poms.read(file).getDocumentElement();
            if (elements(pom, "maven.deploy.skip").isEmpty() && !PROGRAMS.contains(child(pom, "artifactId"))) {
                check(withParents(repository, file)).forEach(what -> breaches.add(repository.breach(file, 1, what)));
            }
        }
        return breaches;
    }

    private static List<Element> withParents(Repository repository, Path file) {
        List<Element> poms = new ArrayList<>();
        for (Path at = file.getParent(); at != null && at.startsWith(repository.root()); at = at.getParent()) {
            if (Files.exists(at.resolve("pom.xml"))) {
                poms.add(Poms.read(at.resolve("pom.xml")).getDocumentElement());
            }
        }
        return poms;
    }

    private static List<String> check(List<Element> poms) {
        List<String> found = new ArrayList<>();
        List<Element> managed = dependencies(poms, "dependencyManagement");
        for (Element dependency : dependencies(poms, "project")) {
            if (!reachesApplications(dependency) || child(dependency, "groupId").equals("io.locker")) {
                continue;
            }
            String name = name(dependency);
            Stream.concat(
                            Stream.of(dependency),
                            managed.stream().filter(each -> name(each).equals(name)))
                    .flatMap(each -> elements(each, "exclusion").stream())
                    .forEach(exclusion -> found.add("excludes " + name(exclusion) + " from " + name));
            if (SHARED_GROUPS.contains(child(dependency, "groupId"))) {
                found.add("overrides the application's version of " + name);
            }
        }
        found.removeAll(INTENDED);
        return found;
    }

    private static List<Element> dependencies(List<Element> poms, String section) {
        return poms.stream()
                .flatMap(pom -> elements(pom, "dependencies").stream())
                .filter(list -> list.getParentNode().getNodeName().equals(section))
                .flatMap(list -> elements(list, "dependency").stream())
                .toList();
    }

    private static boolean reachesApplications(Element dependency) {
        return child(dependency, "scope").matches("|compile|runtime")
                && !child(dependency, "optional").equals("true");
    }

    private static String name(Element dependency) {
        return child(dependency, "groupId") + ":" + child(dependency, "artifactId");
    }
}
