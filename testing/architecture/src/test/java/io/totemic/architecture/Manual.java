/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names that the pages for users show in their code: in samples, and between backticks. */
final class Manual {

    /** The pages on upgrades are left out, because they also name what is gone. */
    private static final Pattern PAGE = Pattern.compile(
            "README\\.md|docs/(start|develop|operate|reference|concepts)/(?!compatibility|upgrade-notes)[\\w-]+\\.md");

    private static final Pattern CODE = Pattern.compile("(?sm)^```.*?^```|`[^`]+`|^ {4}[^\\n]*");
    private static final Pattern WORD = Pattern.compile("\\w+");

    private final String code;
    private final Set<String> words;

    Manual(final List<String> pages) {
        code = pages.stream()
                .flatMap(page -> CODE.matcher(page).results())
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        words = WORD.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    static Manual ofThisBuild() throws IOException {
        final List<String> pages = new ArrayList<>();
        for (final String path : Released.git("ls-files").lines().toList()) {
            if (PAGE.matcher(path).matches()) {
                pages.add(Files.readString(Released.HOME.resolve(path)));
            }
        }
        return new Manual(pages);
    }

    static Manual of(final Released release) throws IOException {
        return new Manual(release.readAll(PAGE.asMatchPredicate()));
    }

    boolean shows(final String name) {
        return words.contains(name);
    }

    /** Whether it shows the simple name of a type such as {@code io.totemic.lock.Locks$Held}, and those around it. */
    boolean showsType(final String binaryName) {
        return words.containsAll(List.of(binaryName.replaceFirst(".*\\.", "").split("\\$", -1)));
    }

    boolean constructs(final String simpleName) {
        return Pattern.compile("new (\\w+\\.)*" + simpleName + "[(<]")
                .matcher(code)
                .find();
    }
}
