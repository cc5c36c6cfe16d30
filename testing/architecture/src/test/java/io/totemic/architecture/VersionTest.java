/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.node.ThisBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that Maven does not write have the version of the build. PagesTest compares the tutorials with these POMs. */
final class VersionTest {

    private static final String VERSION = ThisBuild.text().split(" ", -1)[0];

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            README.md totemic-bootstrap:([^`]+)
            docs/develop/clients.md totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            docs/develop/embedding.md totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            docs/develop/spring.md totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            docs/develop/testing.md totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            docs/operate/kubernetes.md -t.totemic:(\\S+)
            examples/tutorials/java/pom.xml totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            examples/tutorials/pekko/pom.xml totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            examples/tutorials/pekko-scala/pom.xml totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            examples/tutorials/spring-boot/pom.xml totemic-[a-z-]+</artifactId>\\s*<version>([^<]+)
            http-management/src/main/resources/io/totemic/management/openapi.json (?m)^\\s{4}"version":."([^"]+)
            packaging/kubernetes/totemic.yaml image:.totemic:(\\S+)
            """)
    void shouldRepeatTheVersionOfTheBuild(final String file, final String pattern) throws IOException {
        final String text = Files.readString(Path.of("../..", file));

        assertThat(Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)))
                .containsOnly(VERSION);
    }

    /** pip refuses Maven's suffix. Both suffixes sort before the release. */
    @Test
    void shouldSpellTheVersionAsPythonDoes() throws IOException {
        assertThat(Files.readAllLines(Path.of("../../integrations/python/pyproject.toml")))
                .contains("version = \"" + VERSION.replace("-SNAPSHOT", ".dev0") + "\"");
    }
}
