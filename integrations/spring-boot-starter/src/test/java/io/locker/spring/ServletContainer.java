package io.locker.spring;

import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ContextHandler;

/** An embedded container that serves one servlet on the loopback interface. */
record ServletContainer(int port, AutoCloseable server) {

    static ServletContainer tomcat(Servlet servlet, Path directory) throws LifecycleException {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(directory.toString());
        tomcat.setPort(0);
        tomcat.getConnector()
                .setProperty("address", InetAddress.getLoopbackAddress().getHostAddress());
        var context = tomcat.addContext("", null);
        Tomcat.addServlet(context, "mvc", servlet)
                .setMultipartConfigElement(new MultipartConfigElement(directory.toString()));
        context.addServletMappingDecoded("/", "mvc");
        tomcat.start();
        return new ServletContainer(tomcat.getConnector().getLocalPort(), () -> {
            tomcat.stop();
            tomcat.destroy();
        });
    }

    static ServletContainer jetty(Servlet servlet, Path directory) throws Exception {
        Server jetty = new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        var context = (ContextHandler) BootClass.firstOf(
                        "org.eclipse.jetty.ee11.servlet.ServletContextHandler",
                        "org.eclipse.jetty.ee10.servlet.ServletContextHandler")
                .getConstructor()
                .newInstance();
        context.addEventListener(new ServletContextListener() {
            @Override
            public void contextInitialized(ServletContextEvent event) {
                var registration = event.getServletContext().addServlet("mvc", servlet);
                registration.setMultipartConfig(new MultipartConfigElement(directory.toString()));
                registration.addMapping("/");
            }
        });
        jetty.setHandler(context);
        jetty.start();
        return new ServletContainer(jetty.getURI().getPort(), jetty::stop);
    }
}
