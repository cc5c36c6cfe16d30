/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Builds the Javadoc of the types in {@code docs/api.txt}, and of no others, into {@code target/apidocs}. */
@Tag("full")
final class JavadocTest {
    private static final Path HOME = Path.of("../..");
    private static final Pattern TYPE = Pattern.compile("(?m)^\\w[\\w ]* (io\\.totemic[\\w.]+)");

    @Test
    void shouldDocumentTheApiWithoutAWarning() throws IOException {
        final Set<String> api = TYPE.matcher(Files.readString(HOME.resolve("docs/api.txt")))
                .results()
                .map(type -> type.group(1).replace('.', '/') + ".java")

                // Only Spring calls this class, and its source needs two versions of Spring Boot at once.
                .filter(file -> !file.endsWith("/TotemicAutoConfiguration.java"))
                .collect(Collectors.toSet());
        final Path site = HOME.resolve("target/apidocs");
        final List<String> arguments = new ArrayList<>(
                List.of("-quiet", "-Werror", "-Xdoclint:all,-missing", "-encoding", "UTF-8", "-doctitle", "Totemic"));
        arguments.addAll(List.of("-d", site.toString(), "-classpath", System.getProperty("java.class.path")));
        arguments.addAll(List.of("-overview", HOME.resolve("docs/overview.html").toString()));
        LineLengthTest.files().stream()
                .map(Path::toString)
                .filter(file -> api.contains(file.replaceFirst(".*/src/main/java/", "")))
                .forEach(arguments::add);

        final StringWriter output = new StringWriter();
        final PrintWriter out = new PrintWriter(output);
        final int status =
                ToolProvider.findFirst("javadoc").orElseThrow().run(out, out, arguments.toArray(String[]::new));

        assertThat(status).as(output.toString()).isZero();
        assertThat(site.resolve("index.html")).content().containsSubsequence("EmbeddedNode.html", "package-summary");
        assertThat(site.resolve("io/totemic/map/SharedMap.html")).content().contains("putIfAbsent");
        assertThat(site.resolve("io/totemic/replicated/ReplicaEngine.html")).doesNotExist();
    }
}
