/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the lines of a file into sections. A missing brace would shift everything after it, so the reader guesses where
 * it belongs and reports only the first misplaced brace. Unknown sections are ignored, as in Corosync.
 *
 * <p>Source: corosync.conf(5), file format.
 */
final class ConfReader {

    private static final int MAX_LINE_CHARACTERS = 511;
    /** As on Unix, Windows and the old Mac OS. A file that was converted for Windows twice has CR CR LF. */
    private static final Pattern LINE_END = Pattern.compile("\r{0,2}\n|\r");

    private static final Pattern CLUSTER_CONF = Pattern.compile("\\s*+<(\\?xml|cluster)\\b");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._/-]+");

    /** A misplaced section and the names of the sections that are allowed in its place. */
    private record Misplaced(int line, String path, List<String> allowed) {}

    private final Findings findings;
    private final Deque<ConfSection> open = new ArrayDeque<>();
    /**
     * Sections that are allowed only elsewhere. If there is one closing brace too many, it is before the first of them.
     */
    private final List<Misplaced> misplaced = new ArrayList<>();

    private boolean isBalanced;
    private boolean hasBraceProblem;
    private boolean isIntact = true;

    ConfReader(final Findings findings) {
        this.findings = findings;
    }

    /** Whether all lines and braces were valid. Only then can a missing key be reported. */
    boolean isIntact() {
        return isIntact;
    }

    /** Reads the whole text and returns a section that represents the file. */
    ConfSection read(final String text) {
        final ConfSection file = new ConfSection("", 0, ConfSection.Standing.KNOWN);
        open.push(file);
        if (CLUSTER_CONF.matcher(text).lookingAt()) {
            isIntact = false;
            findings.problem(
                    0,
                    "the file",
                    "is XML like the cluster.conf of CMAN, must be a corosync.conf with a nodelist"
                            + " and quorum.provider: corosync_votequorum");
            return file;
        }
        final List<String> lines = List.of(LINE_END.split(text, -1));
        isBalanced = isBalanced(lines);
        for (int line = 1; line <= lines.size(); line++) {
            readLine(line, lines.get(line - 1));
        }
        if (open.size() > 1) {
            final ConfSection unclosed = open.peek();
            braceProblem(unclosed.line(), unclosed.path(), "is opened here and not closed, must end with }");
        }
        if (!hasBraceProblem) {
            misplaced.forEach(this::noticeUnknown);
        }
        return file;
    }

    /** Whether each opened section is closed, regardless of where the sections are. */
    private static boolean isBalanced(final List<String> lines) {
        int depth = 0;
        for (final String raw : lines) {
            final String line = trimmed(raw);
            if (line.equals("}")) {
                depth--;
            } else if (!line.startsWith("#") && sectionOpenedBy(line) != null) {
                depth++;
            }
            if (depth < 0) {
                return false;
            }
        }
        return depth == 0;
    }

    /**
     * The name before the brace; null if the line opens no section. Like Corosync, accepts a colon between name and
     * brace.
     */
    private static String sectionOpenedBy(final String line) {
        final int brace = line.indexOf('{');
        if (brace < 0 || brace != line.length() - 1) {
            return null;
        }
        final String before = trimmed(line.substring(0, brace));
        final String name = before.endsWith(":") ? trimmed(before.substring(0, before.length() - 1)) : before;
        return NAME.matcher(name).matches() ? name : null;
    }

    private void readLine(final int line, final String raw) {
        if (raw.length() > MAX_LINE_CHARACTERS) {
            isIntact = false;
            findings.problem(
                    line, "line", "has " + raw.length() + " characters, must have at most " + MAX_LINE_CHARACTERS);
            return;
        }
        final String text = trimmed(raw);
        if (text.isEmpty() || text.startsWith("#")) {
            return;
        }
        final int colon = text.indexOf(':');
        final int brace = text.indexOf('{');
        final String section = sectionOpenedBy(text);
        if (text.equals("}")) {
            close(line);
        } else if (section != null) {
            open(line, section);
        } else if (colon >= 0 && (brace < 0 || colon < brace)) {
            final String name = trimmed(text.substring(0, colon));
            if (NAME.matcher(name).matches()) {
                open.element().add(new ConfSection.Entry(line, name, trimmed(text.substring(colon + 1))));
            } else {
                badLine(line, text);
            }
        } else {
            badLine(line, text);
        }
    }

    private void badLine(final int line, final String text) {
        isIntact = false;
        findings.problem(
                line,
                '"' + Place.shown(text) + '"',
                "cannot be read, must be \"name {\", \"}\", \"key: value\" or a comment");
        // Count the braces of the line nevertheless; otherwise the rest of the file would appear misplaced.
        final long opened = text.chars().filter(character -> character == '{').count();
        final long closed = text.chars().filter(character -> character == '}').count();
        if (opened > 0 || closed > 0 || NAME.matcher(text).matches()) {
            // The line may have been meant to open or close a section. Do not report the consequences as well.
            hasBraceProblem = true;
        }
        if (opened > closed) {
            push(line, "?", ConfSection.Standing.UNKNOWN);
        } else if (closed > opened && open.size() > 1) {
            open.pop();
        }
    }

    private void open(final int line, final String name) {
        final ConfSection around = open.element();
        if (around.standing() == ConfSection.Standing.UNKNOWN) {
            push(line, name, ConfSection.Standing.UNKNOWN);
            return;
        }
        if (!isBalanced && ConfigKeys.findSection(around.pathOf(name)).isEmpty() && hasPlaceFurtherOut(name)) {
            braceProblem(
                    around.line(),
                    around.path(),
                    "is opened here and not closed before " + name + " in line " + line + ", must end with }");
            while (ConfigKeys.findSection(open.element().pathOf(name)).isEmpty()) {
                open.pop();
            }
        }
        openInPlace(line, name);
    }

    private void openInPlace(final int line, final String name) {
        final ConfSection around = open.element();
        final String path = around.pathOf(name);
        final ConfigSection known = ConfigKeys.findSection(path).orElse(null);
        if (known != null) {
            final boolean isEffective = around.standing() == ConfSection.Standing.KNOWN && known.isEffective();
            // The sections within that of the device are for its daemon, which reads them from cmap.
            if (!isEffective
                    && around.standing() == ConfSection.Standing.KNOWN
                    && !known.parent().equals("quorum.device")) {
                findings.notice(line, path, "the section has no effect: " + known.whyWithoutEffect());
            }
            push(line, name, isEffective ? ConfSection.Standing.KNOWN : ConfSection.Standing.WITHOUT_EFFECT);
            return;
        }
        push(line, name, ConfSection.Standing.UNKNOWN);
        if (around.standing() == ConfSection.Standing.WITHOUT_EFFECT) {
            return;
        }
        final Misplaced section = new Misplaced(line, path, ConfigKeys.sectionsIn(around.path()));
        if (ConfigKeys.sections().stream().anyMatch(each -> each.name().equals(name))) {
            misplaced.add(section);
        } else {
            noticeUnknown(section);
        }
    }

    private void noticeUnknown(final Misplaced section) {
        final String known =
                section.allowed.isEmpty() ? "" : ": known sections are " + String.join(", ", section.allowed);
        findings.notice(section.line, section.path, "unknown section, has no effect" + known);
    }

    private boolean hasPlaceFurtherOut(final String name) {
        return open.stream()
                .skip(1)
                .anyMatch(
                        section -> ConfigKeys.findSection(section.pathOf(name)).isPresent());
    }

    private void push(final int line, final String name, final ConfSection.Standing standing) {
        final ConfSection around = open.element();
        // Sections within an unknown section share its path, because their content is not validated. Paths that grow
        // with the depth would use memory quadratic in the length of the text.
        final boolean isInUnknown = around.standing() == ConfSection.Standing.UNKNOWN;
        final ConfSection section = new ConfSection(isInUnknown ? around.path() : around.pathOf(name), line, standing);
        around.add(section);
        open.push(section);
    }

    private void close(final int line) {
        if (open.size() > 1) {
            open.pop();
        } else if (misplaced.isEmpty()) {
            braceProblem(line, "}", "closes no section");
        } else {
            final Misplaced first = misplaced.get(0);
            final String rule = first.allowed.isEmpty()
                    ? "is out of place: no section is allowed there"
                    : "is out of place, must be one of " + String.join(", ", first.allowed);
            braceProblem(first.line, first.path, rule + "; is there an extra } before it?");
        }
    }

    /** One misplaced brace makes others appear misplaced; only the first is reported. */
    private void braceProblem(final int line, final String key, final String rule) {
        isIntact = false;
        if (!hasBraceProblem) {
            hasBraceProblem = true;
            findings.problem(line, key, rule);
        }
    }

    private static String trimmed(final String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.charAt(start))) {
            start++;
        }
        while (end > start && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isBlank(final char character) {
        return character == ' ' || character == '\t' || character == '\u00a0';
    }
}
