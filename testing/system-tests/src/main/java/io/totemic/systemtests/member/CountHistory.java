/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The answers to the clients of all processes, and whether one counter that forgets nothing can have given them. */
public final class CountHistory {

    private static final String DONE = "Done";

    /**
     * The answer to one command. Processes of one host read the same monotonic clock, so the times of all compare.
     *
     * @param kind the name of the answer's type
     * @param number the counter after the command; 0 if the answer does not say
     * @param askedNs before the command was given to the replica
     * @param answeredNs after the answer had come
     */
    public record Entry(String kind, long number, long askedNs, long answeredNs) {

        private static Entry parse(final String line) {
            final String[] words = line.split(" ", -1);
            return new Entry(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
        }

        /** A line of a file that {@link #read} reads. */
        String line() {
            return kind + " " + number + " " + askedNs + " " + answeredNs;
        }
    }

    /** A time in which no client of any process was answered that its command was done. */
    public record Silence(long fromNs, long toNs) {

        /** Its length. */
        public long lengthNs() {
            return toNs - fromNs;
        }
    }

    private final List<Entry> done = new ArrayList<>();
    private final SortedMap<String, Long> kinds = new TreeMap<>();

    /** Of these answers. */
    public CountHistory(final Stream<Entry> entries) {
        entries.forEach(entry -> {
            kinds.merge(entry.kind(), 1L, Long::sum);
            if (entry.kind().equals(DONE)) {
                done.add(entry);
            }
        });
    }

    /** Of the answers in these files. */
    public static CountHistory read(final List<Path> files) throws IOException {
        final List<String> lines = new ArrayList<>();
        for (final Path file : files) {
            lines.addAll(Files.readAllLines(file, StandardCharsets.US_ASCII));
        }
        return new CountHistory(lines.stream().map(Entry::parse));
    }

    /** How many answers there were of each kind. */
    public SortedMap<String, Long> kinds() {
        return kinds;
    }

    /** How many commands were answered as done. */
    public long doneCount() {
        return done.size();
    }

    /** The greatest number in an answer. */
    public long greatest() {
        return done.stream().mapToLong(Entry::number).max().orElse(0);
    }

    /**
     * Each number that was counted twice, or in answer to a question that was asked when a greater one had been
     * answered already. If there is none, the answers are linearizable: ordered by their numbers, each can have
     * happened between its question and its answer.
     */
    public List<String> mistakes() {
        final List<String> mistakes = new ArrayList<>();
        Entry before = null;
        Entry firstAnswered = null;
        for (final Entry entry : done.stream()
                .sorted(Comparator.comparingLong(Entry::number).reversed())
                .toList()) {
            if (before != null && before.number() == entry.number()) {
                mistakes.add(entry.number() + " was counted twice");
            } else if (firstAnswered != null && firstAnswered.answeredNs() < entry.askedNs()) {
                mistakes.add(entry.number() + " was counted after " + firstAnswered.number());
            }
            if (firstAnswered == null || entry.answeredNs() < firstAnswered.answeredNs()) {
                firstAnswered = entry;
            }
            before = entry;
        }
        return mistakes;
    }

    /** All silences that were longer than that, in their order. */
    public List<Silence> silencesLongerThan(final long limitNs) {
        final long[] answeredNs =
                done.stream().mapToLong(Entry::answeredNs).sorted().toArray();
        final List<Silence> silences = new ArrayList<>();
        for (int next = 1; next < answeredNs.length; next++) {
            if (answeredNs[next] - answeredNs[next - 1] > limitNs) {
                silences.add(new Silence(answeredNs[next - 1], answeredNs[next]));
            }
        }
        return silences;
    }
}
