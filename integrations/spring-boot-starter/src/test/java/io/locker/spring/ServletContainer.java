package io.locker.spring;

import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.Servlet;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;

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
        ServletHolder holder = new ServletHolder(servlet);
        holder.getRegistration().setMultipartConfig(new MultipartConfigElement(directory.toString()));
        var context = new ServletContextHandler();
        context.addServlet(holder, "/");
        jetty.setHandler(context);
        jetty.start();
        return new ServletContainer(jetty.getURI().getPort(), jetty::stop);
    }
}
