/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileCondition;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file {@code lives_<node id>}, as text. Numbers are hexadecimal, and names of groups URL-encoded:
 *
 * <pre>
 * totemic lives 1
 * format 2 checksum CRC          of the file's name and the lines that follow
 * LIFE RING_SEQUENCE GROUP
 * cluster IDENTITY has GROUP
 * census IDENTITY ROSTER !FILE/FILE
 * </pre>
 */
@InternalApi
public record LivesFile(StateFiles files, NodeId node) {
    /** What a damaged file may have said of any group: there was a life, on a ring before all others. */
    static final LifeStore.Life UNREADABLE = new LifeStore.Life(1, 1);

    private static final Pattern LIFE = Pattern.compile("(?m)^\\w++ \\w++ ((?:[\\w.*+-]|%\\p{XDigit}{2})++)$");
    private static final String TITLE = "totemic lives 1\n";

    /** What was read; of a damaged file, the groups whose lines still look right, each {@link #UNREADABLE}. */
    public record Found(
            FileCondition condition, SortedMap<String, LifeStore.Life> lives, Optional<LifeStore.Census> census) {}

    /** The name of the file. */
    public String name() {
        return "lives_" + node;
    }

    /** Reads the file. */
    public Found read() {
        return files.read(name())
                .map(bytes -> parseOrSalvage(new String(bytes, StandardCharsets.UTF_8)))
                .orElse(new Found(FileCondition.ABSENT, new TreeMap<>(), Optional.empty()));
    }

    private Found parseOrSalvage(final String content) {
        try {
            return parse(content);
        } catch (final IllegalArgumentException unreadable) {
            final TreeMap<String, LifeStore.Life> lives = new TreeMap<>();
            LIFE.matcher(content)
                    .results()
                    .filter(line -> line.start() > 0)
                    .forEach(line -> lives.put(URLDecoder.decode(line.group(1), StandardCharsets.UTF_8), UNREADABLE));
            return new Found(FileCondition.DAMAGED, lives, Optional.empty());
        }
    }

    private Found parse(final String content) {
        final String body = content.substring(content.indexOf('\n', TITLE.length()) + 1);
        if (!content.equals(withHeader(body))) {
            throw new IllegalArgumentException("it does not match its checksum");
        }
        final TreeMap<String, LifeStore.Life> lives = new TreeMap<>();
        Optional<LifeStore.Census> census = Optional.empty();
        for (final String line : body.lines().toList()) {
            final String[] words = line.split(" ", -1);
            final String group = URLDecoder.decode(words[words.length - 1], StandardCharsets.UTF_8);
            if (words.length == 3) {
                lives.put(group, new LifeStore.Life(number(words[0]), number(words[1])));
            } else if (words.length == 4 && words[0].equals("census") && group.startsWith("!")) {
                final SortedSet<String> names =
                        new TreeSet<>(List.of(group.substring(1).split("/", -1)));
                names.remove("");
                census = Optional.of(new LifeStore.Census(new ClusterId(number(words[1])), number(words[2]), names));
            } else if (words.length == 4) {
                lives.computeIfPresent(
                        group,
                        (name, life) ->
                                new LifeStore.Life(life.number(), life.ringSeq(), new ClusterId(number(words[1]))));
            } else {
                throw new IllegalArgumentException("not a life: " + line);
            }
        }
        return new Found(FileCondition.INTACT, lives, census);
    }

    private static long number(final String word) {
        return Long.parseUnsignedLong(word, 16);
    }

    /** Replaces the file. Not thread-safe. */
    public void write(final SortedMap<String, LifeStore.Life> lives, final Optional<LifeStore.Census> census)
            throws IOException {
        final StringBuilder body = new StringBuilder();
        lives.forEach((name, life) -> {
            final String group = URLEncoder.encode(name, StandardCharsets.UTF_8);
            body.append(Long.toHexString(life.number()) + " " + Long.toHexString(life.ringSeq()) + " " + group + "\n");
            if (life.cluster().isKnown()) {
                body.append("cluster " + life.cluster() + " has " + group + "\n");
            }
        });
        census.ifPresent(taken ->
                body.append("census " + taken.cluster() + " " + Long.toHexString(taken.roster()) + " !"
                        + taken.files().stream()
                                .map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8))
                                .collect(Collectors.joining("/"))
                        + "\n"));
        files.write(name(), withHeader(body.toString()).getBytes(StandardCharsets.UTF_8));
    }

    private String withHeader(final String body) {
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return TITLE + "format " + CheckedFile.FORMAT + " checksum "
                + HexFormat.of().toHexDigits(CheckedFile.checksum(name(), bytes, bytes.length)) + "\n" + body;
    }

    /** The path of the file. */
    @Override
    public String toString() {
        return files.pathOf(name());
    }
}
