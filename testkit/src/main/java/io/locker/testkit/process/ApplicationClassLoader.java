package io.locker.testkit.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A class loader like that of an application in a server or an executable jar. It reloads the whole test class path,
 * and is not the context class loader of the process's threads.
 */
public final class ApplicationClassLoader extends URLClassLoader {

    private ApplicationClassLoader(URL[] classPath) {
        super(classPath, ClassLoader.getPlatformClassLoader());
    }

    /**
     * Creates a class loader that reloads the class path of this process.
     *
     * @return the class loader, which loads no more classes once it is closed
     */
    public static ApplicationClassLoader create() {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try {
                entries.add(Path.of(entry).toUri().toURL());
            } catch (MalformedURLException e) {
                throw new IllegalStateException(e);
            }
        }
        return new ApplicationClassLoader(entries.toArray(URL[]::new));
    }

    /**
     * Opens a Locker client as application code would.
     *
     * @param address the address of the backend
     * @return the client, which the caller can use only to close it
     * @throws Exception if opening the client fails; the exception's class is the one that the application sees
     */
    public AutoCloseable open(String address) throws Exception {
        try {
            return (AutoCloseable) loadClass("io.locker.Locker")
                    .getMethod("open", String.class)
                    .invoke(null, address);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception refusal ? refusal : e;
        }
    }

    @Override
    public void close() {
        try {
            super.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
