/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationConfigTest {

    @Test
    void shouldRefuseToBuildANodeWhoseSettingsOnlySpringWouldRead(@TempDir final Path classes) throws IOException {
        Files.createFile(Files.createDirectories(classes.resolve("org/springframework/boot"))
                .resolve("SpringApplication.class"));
        Files.writeString(classes.resolve("application.properties"), "totemic.cluster.system.state_dir=/data\n");
        final Thread thread = Thread.currentThread();
        final ClassLoader usual = thread.getContextClassLoader();
        try (URLClassLoader withSpring =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
            thread.setContextClassLoader(withSpring);

            assertThatThrownBy(() -> EmbeddedNode.builder("shop")
                            .peers("127.0.0.1")
                            .unencrypted()
                            .start())
                    .hasMessageContaining("totemic.cluster.system.state_dir")
                    .hasMessageContaining("application.conf");
        } finally {
            thread.setContextClassLoader(usual);
        }
    }
}
