/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;

/** The public classes of this module keep the signatures that they had in the last release. */
final class ReleasedApiTest {

    @Test
    void shouldKeepAllThatWasPromised() throws IOException {
        final String[] classes =
                Files.readString(Path.of("src/test/resources/api-d4f8d159.txt")).split("}\n");
        assertThat(classes).hasSizeGreaterThan(1);

        for (final String released : classes) {
            final String name = released.replaceFirst("(?s).*? class (\\S+) .*", "$1");
            final StringWriter now = new StringWriter();
            final PrintWriter out = new PrintWriter(now);
            ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-public", "-cp", "target/classes", name);
            assertThat(now.toString().lines())
                    .as("add and deprecate instead")
                    .containsAll(released.lines().toList());
        }
    }
}
