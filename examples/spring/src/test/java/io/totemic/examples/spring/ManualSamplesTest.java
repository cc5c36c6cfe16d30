/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles each Java sample of the manual: a fenced block of Java, or an indented one with a statement. A sample
 * without imports may use what {@code sample-context.txt} declares. This module sees all that samples need.
 */
final class ManualSamplesTest {

    private static final Path HOME = Path.of("..", "..");
    private static final Pattern BLOCK =
            Pattern.compile("(?m)^```(\\w*)\\n((?s:.*?))^```|(?<=\\n\\n)((?: {4}.*\\n\\n?)++)");
    private static final Pattern JAVA = Pattern.compile("(?m)\\);( *//.*)?$|^ {4}\\w+\\.\\w+\\(");
    private static final Pattern CLASS = Pattern.compile("(?m)^(?:public |final )*class (\\w+)");

    @TempDir
    Path directory;

    @Test
    void shouldCompileEverySample() throws IOException {
        final List<String> files = new ArrayList<>();
        try (Stream<Path> docs = Files.walk(HOME.resolve("docs"))) {
            for (final Path page :
                    Stream.concat(Stream.of(HOME.resolve("README.md")), docs).toList()) {
                // The tutorials are whole projects, which .ci/check-projects builds. Decision records quote fragments.
                if (page.toString().endsWith(".md")
                        && !page.getParent().endsWith("start")
                        && !page.getParent().endsWith("decisions")) {
                    files.addAll(samplesOf(page));
                }
            }
        }

        assertThat(files).hasSizeGreaterThan(25);
        assertThat(errorsOf(files)).isEmpty();
    }

    @Test
    void shouldNoticeAWrongSample() throws IOException {
        final Path page = Files.writeString(directory.resolve("wrong.md"), "Text\n\n    node.lokc(\"a\");\n");

        assertThat(errorsOf(samplesOf(page))).contains("lokc");
    }

    private List<String> samplesOf(final Path page) throws IOException {
        final List<String> files = new ArrayList<>();
        final Matcher block = BLOCK.matcher(Files.readString(page));
        while (block.find()) {
            final String indented = block.group(3);
            if (indented == null
                    ? block.group(1).equals("java")
                    : JAVA.matcher(indented).find()) {
                files.add(write(
                        (page.startsWith(HOME) ? HOME.relativize(page) : page.getFileName())
                                        .toString()
                                        .replaceAll("\\W", "_")
                                + (files.size() + 1),
                        indented == null ? block.group(2) : indented.indent(-4)));
            }
        }
        return files;
    }

    private String write(final String packageName, final String sample) throws IOException {
        final Matcher type = CLASS.matcher(sample);
        final boolean isClass = type.find();
        final boolean isComplete = isClass && sample.startsWith("import ");
        final String source = isComplete
                ? sample
                : Files.readString(Path.of("src/test/resources/sample-context.txt"))
                        .replace(isClass ? "// CLASS" : sample.startsWith("@") ? "// METHOD" : "// STATEMENTS", sample);
        final Path file = Files.createDirectory(directory.resolve(packageName))
                .resolve((isClass ? type.group(1) : "Sample") + ".java");
        return Files.writeString(file, "package " + packageName + ";\n" + source)
                .toString();
    }

    private String errorsOf(final List<String> files) {
        final List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-implicit:none", "-d", directory.toString(), "-sourcepath", "../src/main/java"));
        arguments.addAll(files);
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final int status =
                ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        return status == 0 ? "" : "status " + status + "\n" + errors.toString(StandardCharsets.UTF_8);
    }
}
