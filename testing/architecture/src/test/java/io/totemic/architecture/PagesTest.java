/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The links to the pages of the manual have targets, and the tutorials show the projects that are built. */
final class PagesTest {

    private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)(?:#([^)\\s]+))?\\)");

    @Test
    void shouldHaveNoDeadLinks() throws IOException {
        final List<String> dead = new ArrayList<>();
        for (final Path page : pages()) {
            final Matcher link = LINK.matcher(Files.readString(page));
            while (link.find()) {
                if (!link.group(1).contains("://") && !leadsSomewhere(page, link.group(1), link.group(2))) {
                    dead.add(HOME.relativize(page) + ": " + link.group());
                }
            }
        }

        assertThat(dead).isEmpty();
    }

    @Test
    void shouldListEachPageInTheIndex() throws IOException {
        final Path docs = HOME.resolve("docs");
        assertThat(Files.readString(docs.resolve("README.md")))
                .contains(pages().stream()
                        .filter(page -> docs.equals(page.getParent().getParent())
                                && !page.getParent().endsWith("decisions"))
                        .map(page -> "(" + docs.relativize(page) + ")")
                        .toList());
    }

    /** The checks and the tests of the build would cost an operator many minutes. */
    @Test
    void shouldBuildPackagesWithoutChecksAndTests() throws IOException {
        for (final Path page : pages()) {
            assertThat(Files.readAllLines(page))
                    .filteredOn(line -> line.contains("-pl packaging"))
                    .allMatch(line -> line.contains("-Pquick -Dmaven.test.skip"));
        }
    }

    @Test
    void shouldNameOnlyPagesThatExistInCodeAndMessages() throws IOException {
        final Pattern page = Pattern.compile("docs/[\\w/-]+\\.md");
        for (final Path file : LineLengthTest.files()) {
            if (!file.toString().endsWith(".md")) {
                assertThat(page.matcher(Files.readString(file)).results().map(found -> HOME.resolve(found.group())))
                        .as(file.toString())
                        .allMatch(Files::exists);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "spring-boot", "pekko", "pekko-scala"})
    void shouldShowEachFileOfATutorialAsItIsBuilt(final String name) throws IOException {
        final String page = Files.readString(HOME.resolve("docs/start/" + name + ".md"));
        final Path project = HOME.resolve("examples/tutorials/" + name);
        try (Stream<Path> sources = Files.walk(project.resolve("src"))) {
            for (final Path file : Stream.concat(Stream.of(project.resolve("pom.xml")), sources)
                    .filter(Files::isRegularFile)
                    .toList()) {
                assertThat(page).containsSubsequence("`" + project.relativize(file) + "`", Files.readString(file));
            }
        }
    }

    private static boolean leadsSomewhere(final Path from, final String file, final String heading) throws IOException {
        final Path target = file.isEmpty() ? from : from.resolveSibling(file).normalize();
        return Files.exists(target) && (heading == null || anchorsOf(target).contains(heading));
    }

    /** The anchors that GitHub generates from headings. */
    private static List<String> anchorsOf(final Path page) throws IOException {
        return Files.readString(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static List<Path> pages() throws IOException {
        final List<Path> pages = new ArrayList<>();
        try (Stream<Path> top = Files.list(HOME);
                Stream<Path> docs = Files.walk(HOME.resolve("docs"));
                Stream<Path> vqsim = Files.list(HOME.resolve("testing/benchmarks/vqsim"))) {
            Stream.of(top, docs, vqsim)
                    .flatMap(each -> each)
                    .filter(file -> file.toString().endsWith(".md"))
                    .forEach(pages::add);
        }
        assertThat(pages).hasSizeGreaterThan(20);
        return pages;
    }
}
