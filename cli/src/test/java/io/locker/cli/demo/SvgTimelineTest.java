package io.locker.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** The picture of a demo. */
final class SvgTimelineTest {
    private static final Path DOCS = Path.of("../docs");

    private final List<DemoEvent> recorded = EventFile.read(DOCS.resolve("demo.jsonl"));

    @Test
    void theReadmesPictureIsDrawnFromTheRecordedEvents() throws IOException {
        assertThat(SvgTimeline.draw(recorded))
                .as("docs/contribute/releasing.md says how to draw the picture anew")
                .isEqualTo(Files.readString(DOCS.resolve("demo.svg")));
        assertThat(Files.readString(Path.of("../README.md"))).contains("docs/demo.svg");
    }

    @Test
    void thePictureHasATextAlternativeAndNoScript() throws IOException, ParserConfigurationException, SAXException {
        Element picture = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(SvgTimeline.draw(recorded).getBytes(StandardCharsets.UTF_8)))
                .getDocumentElement();
        assertThat(picture.getAttribute("role")).isEqualTo("img");
        assertThat(picture.getElementsByTagName("title").item(0).getTextContent())
                .isNotBlank();
        String told = picture.getElementsByTagName("desc").item(0).getTextContent();
        for (Act act : Act.values()) {
            assertThat(told).contains(act.title(), act.caption());
        }
        assertThat(picture.getElementsByTagName("script").getLength()).isZero();
    }
}
