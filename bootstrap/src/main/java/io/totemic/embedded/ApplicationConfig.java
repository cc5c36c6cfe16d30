/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;

/**
 * Reads the application's {@code application.conf} and system properties. The library for that would read
 * {@code application.properties} too, which is left out beside Spring Boot: only Spring knows which of its lines belong
 * to a profile that is not active.
 */
@InternalApi
public final class ApplicationConfig {
    private static final String SPRING_BOOT = "org/springframework/boot/SpringApplication.class";
    private static final String SPRINGS_FILE = "application.properties";

    private ApplicationConfig() {}

    /** The settings, with substitutions not yet resolved. */
    public static Config load() {
        return load(ConfigFactory.defaultOverrides());
    }

    /** The same, with these settings in place of the system properties. */
    public static Config load(final Config overrides) {
        final ClassLoader loader = Thread.currentThread().getContextClassLoader();
        final boolean hasSpringBoot = hasSpringBoot(loader);
        return overrides.withFallback(
                ConfigFactory.defaultApplication(hasSpringBoot ? withoutSpringsFile(loader) : loader));
    }

    /**
     * Refuses settings of the cluster that stand only in Spring's file, for a node that Spring does not configure. With
     * its state directory ignored, for example, the node would start empty.
     */
    static void refuseIgnoredSettings(final Config used) {
        final ClassLoader loader = Thread.currentThread().getContextClassLoader();
        if (!hasSpringBoot(loader)) {
            return;
        }
        final List<String> ignored = ConfigFactory.parseResources(loader, SPRINGS_FILE).entrySet().stream()
                .map(Map.Entry::getKey)
                .filter(key -> key.startsWith("totemic.cluster.") && !used.hasPath(key))
                .sorted()
                .toList();
        if (!ignored.isEmpty()) {
            throw new IllegalStateException(SPRINGS_FILE + " sets " + String.join(", ", ignored)
                    + ", but a node that is built by hand does not read Spring's files: give these settings to the"
                    + " builder, or move them to application.conf");
        }
    }

    private static boolean hasSpringBoot(final ClassLoader loader) {
        return loader != null && loader.getResource(SPRING_BOOT) != null;
    }

    private static ClassLoader withoutSpringsFile(final ClassLoader loader) {
        return new ClassLoader(loader) {
            @Override
            public Enumeration<URL> getResources(final String name) throws IOException {
                return name.equals(SPRINGS_FILE) ? Collections.emptyEnumeration() : super.getResources(name);
            }
        };
    }
}
