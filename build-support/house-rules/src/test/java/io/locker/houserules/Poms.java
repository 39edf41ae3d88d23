package io.locker.houserules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Reads the elements of a POM as they are written, without inheritance. */
final class Poms {

    private Poms() {}

    static Document read(Path file) {
        try {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        } catch (Exception e) {
            throw new IllegalStateException("The POM cannot be read. file=" + file, e);
        }
    }

    /** Returns the descendants that have a name. */
    static List<Element> elements(Element from, String name) {
        NodeList nodes = from.getElementsByTagName(name);
        List<Element> found = new ArrayList<>();
        for (int at = 0; at < nodes.getLength(); at++) {
            found.add((Element) nodes.item(at));
        }
        return found;
    }

    /** Returns the text of a child, or an empty string if there is none. */
    static String child(Element parent, String name) {
        return elements(parent, name).stream()
                .filter(element -> parent.equals(element.getParentNode()))
                .map(element -> element.getTextContent().strip())
                .findFirst()
                .orElse("");
    }
}
