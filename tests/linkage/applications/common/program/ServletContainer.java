package program;

import jakarta.servlet.ServletContainerInitializer;
import java.io.IOException;
import java.nio.file.Files;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;

/** A Tomcat on a free port of the loopback interface. */
final class ServletContainer implements AutoCloseable {
    private final Tomcat tomcat = new Tomcat();

    ServletContainer(ServletContainerInitializer application) throws IOException, LifecycleException {
        TomcatURLStreamHandlerFactory.disable(); // a JVM accepts only one
        tomcat.setBaseDir("" + Files.createTempDirectory("tomcat"));
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        Context context = tomcat.addContext("", null);
        context.setParentClassLoader(ServletContainer.class.getClassLoader());
        context.addServletContainerInitializer(application, null);
        tomcat.start();
    }

    int port() {
        return tomcat.getConnector().getLocalPort();
    }

    @Override
    public void close() throws LifecycleException {
        tomcat.stop();
        tomcat.destroy();
    }
}
