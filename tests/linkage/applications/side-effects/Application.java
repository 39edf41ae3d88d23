package application;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;

/** An application that never calls Locker. It writes its beans, and what its HTTP clients send, to a file. */
@EnableAutoConfiguration
public class Application {
    /** A JSON library may or may not write the null. */
    public record Payment(int amount, String note) {}

    public static void main(String[] file) throws Exception {
        Set<String> facts = new TreeSet<>();
        // A MongoDB client that Spring Boot creates must not connect to the machine's own server.
        try (ServerSocket mongo = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                ConfigurableApplicationContext context = SpringApplication.run(
                        Application.class,
                        "--locker.at=memory:",
                        "--spring.data.mongodb.uri=mongodb://127.0.0.1:" + mongo.getLocalPort())) {
            for (String name : context.getBeanDefinitionNames()) {
                facts.add("bean " + name + " from "
                        + origin(context.getBeanFactory().getBeanDefinition(name)));
            }
            facts.add("logging " + LoggerFactory.getILoggerFactory().getClass().getName());
            facts.add("plain client " + requestsOf(RestClient.builder()));
            for (RestClient.Builder builder : context.getBeanProvider(RestClient.Builder.class)) {
                facts.add("injected client " + requestsOf(builder));
            }
            startAwsClients();
        }
        Files.write(Path.of(file[0]), facts);
    }

    private static String origin(BeanDefinition bean) {
        return bean instanceof AnnotatedBeanDefinition annotated
                ? annotated.getMetadata().getClassName()
                : Objects.toString(bean.getBeanClassName());
    }

    /** Sends two payments to a server that sets a cookie and answers 503, and returns what has arrived there. */
    private static List<String> requestsOf(RestClient.Builder builder) throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            requests.add(new String(exchange.getRequestBody().readAllBytes())
                    + " agent=" + exchange.getRequestHeaders().getFirst("User-Agent")
                    + " cookie=" + exchange.getRequestHeaders().getFirst("Cookie"));
            exchange.getResponseHeaders().add("Set-Cookie", "session=ann");
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        server.start();
        try {
            RestClient client = builder.baseUrl(
                            "http://127.0.0.1:" + server.getAddress().getPort())
                    .build();
            for (int amount = 1; amount <= 2; amount++) {
                client.post().body(new Payment(amount, null)).exchange((request, response) -> response.getStatusCode());
            }
        } finally {
            server.stop(0);
        }
        return requests;
    }

    /** Each kind of client must find an HTTP client by itself. Creating one sends nothing. */
    private static void startAwsClients() throws Exception {
        System.setProperty("aws.region", "us-east-1");
        for (String kind : List.of("DynamoDbClient", "DynamoDbAsyncClient")) {
            String name = "software.amazon.awssdk.services.dynamodb." + kind;
            if (ClassUtils.isPresent(name, null)) {
                ((AutoCloseable) Class.forName(name).getMethod("create").invoke(null)).close();
            }
        }
    }
}
