/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Makes the classes of this JVM call the seams. That cannot be undone, and changes nothing outside a simulation. */
@InternalApi
public final class Agent {

    /** With the value {@code off}, tests run without the agent. */
    public static final String PROPERTY = "totemic.agent";

    private static final String ISOLATED = Agent.class.getPackageName() + ".isolated.";

    private static boolean isInstalled;

    private Agent() {}

    /**
     * Installs the agent unless it is switched off, and returns whether it is on.
     *
     * @throws IllegalStateException if this JVM takes no agent
     */
    public static synchronized boolean install() {
        if ("off".equals(System.getProperty(PROPERTY))) {
            return false;
        }
        if (!isInstalled) {
            try {
                new IsolatedLoader(unpack("asm.jar"), unpack("byte-buddy-agent.jar"))
                        .loadClass(ISOLATED + "Installer")
                        .getMethod("install", ClassLoader.class)
                        .invoke(null, Agent.class.getClassLoader());
            } catch (final IOException | ReflectiveOperationException e) {
                Throwable cause = e;
                while (cause instanceof InvocationTargetException) {
                    cause = cause.getCause();
                }
                throw new IllegalStateException(
                        "the test kit cannot load its Java agent: " + cause + ". Run the tests on the class path of a"
                                + " JDK that allows agents (-XX:+EnableDynamicAgentLoading), or start it with"
                                + " -javaagent and the jar of net.bytebuddy:byte-buddy-agent. Tests without threads"
                                + " also run with -D" + PROPERTY + "=off, but then on real clocks, and with fewer"
                                + " checks",
                        cause);
            }
            isInstalled = true;
        }
        return true;
    }

    private static URL unpack(final String jar) throws IOException {
        final Path file = Files.createTempFile("totemic-", "-" + jar);
        file.toFile().deleteOnExit();
        try (InputStream content = Agent.class.getResourceAsStream(jar)) {
            if (content == null) {
                throw new IOException(jar + " is missing in totemic-simulation");
            }
            Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
        }
        return file.toUri().toURL();
    }

    /** Sees the JDK, the two libraries and the isolated package, but nothing of the application. */
    private static final class IsolatedLoader extends URLClassLoader {
        private IsolatedLoader(final URL... libraries) {
            super("totemic-agent", libraries, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(final String name) throws ClassNotFoundException {
            if (!name.startsWith(ISOLATED)) {
                return super.findClass(name);
            }
            try (InputStream file = Agent.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                final byte[] code = file.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (final IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
