package io.locker.houserules;

import static io.locker.houserules.Poms.child;
import static io.locker.houserules.Poms.elements;
import static io.locker.houserules.Poms.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** The rule that the BOM, which has no parent to inherit from, names each published module at the common version. */
final class BomRules {

    private BomRules() {}

    static List<String> namesWhatIsPublished(Repository repository) {
        Path parent = repository.root().resolve("pom.xml");
        Path bom = repository.root().resolve("build-support/bom/pom.xml");
        Document top = read(parent);
        Set<String> published = new TreeSet<>();
        for (Element module : elements(top.getDocumentElement(), "module")) {
            Path file = repository.root().resolve(module.getTextContent()).resolve("pom.xml");
            Document pom = read(file);
            boolean isJar = elements(pom.getDocumentElement(), "packaging").stream()
                    .noneMatch(packaging -> packaging.getTextContent().equals("pom"));
            if (isJar
                    && !file.equals(bom)
                    && elements(pom.getDocumentElement(), "maven.deploy.skip").isEmpty()) {
                published.add(child(pom.getDocumentElement(), "artifactId"));
            }
        }
        Document listing = read(bom);
        Set<String> named = new TreeSet<>();
        for (Element dependency : elements(listing.getDocumentElement(), "dependency")) {
            named.add(child(dependency, "artifactId"));
        }
        List<String> breaches = new ArrayList<>();
        if (!named.equals(published)) {
            breaches.add(repository.breach(bom, 1, "names " + named + ", published are " + published));
        }
        for (String tag : List.of("parent", "exclusion", "scope")) {
            if (!elements(listing.getDocumentElement(), tag).isEmpty()) {
                breaches.add(repository.breach(bom, 1, "would pass its <" + tag + "> on to applications"));
            }
        }
        String version = child(top.getDocumentElement(), "version");
        if (!child(listing.getDocumentElement(), "version").equals(version)) {
            breaches.add(repository.breach(bom, 1, "has not the version " + version));
        }
        return breaches;
    }
}
