/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** What a node logs about its ring, in the words that Corosync and Totemic share. Times are in ms since 1970. */
public final class RingLog {

    /**
     * The ring that a node is on.
     *
     * @param ringId as it is logged
     * @param members node ids, ascending
     * @param isQuorate what votequorum has decided
     */
    public record Installed(String ringId, List<Integer> members, boolean isQuorate) {

        @Override
        public String toString() {
            return "ring " + ringId + " of " + members + (isQuorate ? "" : ", not quorate");
        }
    }

    /**
     * How a node came to a configuration of certain members.
     *
     * @param lostMs when it noticed that a member was gone; none if another node noticed first
     * @param configurationMs when it installed that configuration
     * @param decisionMs when its votequorum had decided on it
     * @param configurations how many it installed on the way, at least one
     * @param isQuorate the decision
     */
    public record Change(
            OptionalLong lostMs, long configurationMs, long decisionMs, int configurations, boolean isQuorate) {}

    private enum Kind {
        /**
         * The node has missed the token for the token timeout, or the host of a member reported the end of its process.
         */
        LOST,
        FORMED,
        MEMBERS,
        PRIMARY,
        NOT_PRIMARY
    }

    private record Event(Kind kind, long atMs, String line) {

        /** Whether it is the end of a process that a ring of these members has already left behind. */
        boolean isEndOutside(final List<Integer> members) {
            return line.contains(ENDED) && members.stream().noneMatch(member -> line.contains(ENDED + member + " "));
        }

        List<Integer> members() {
            final String listed = line.substring(line.indexOf("]: ", line.indexOf(MEMBERS)) + 2);
            return Arrays.stream(listed.strip().split(" "))
                    .map(Integer::valueOf)
                    .toList();
        }

        String ringId() {
            final int begin = line.indexOf(FORMED) + FORMED.length();
            return line.substring(begin, line.indexOf(')', begin));
        }
    }

    private static final String LOST = "A processor failed, forming new configuration";
    private static final String ENDED = "The process of node ";
    private static final String FORMED = "A new membership (";
    private static final String MEMBERS = "[QUORUM] Members[";
    private static final String PRIMARY = "within the primary component";
    private static final String NOT_PRIMARY = "within the non-primary component";
    private static final int TIME_LENGTH = "Nov 21 01:43:00.123".length();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy MMM dd HH:mm:ss.SSS", Locale.ENGLISH);

    private final List<Event> events = new ArrayList<>();

    /** Of these lines, whose times are of this zone and year; lines about other things are skipped. */
    public RingLog(final List<String> lines, final ZoneId zone, final Year year) {
        for (final String line : lines) {
            final Optional<Kind> kind = kindOf(line);
            if (kind.isPresent() && line.length() >= TIME_LENGTH) {
                try {
                    final long atMs = LocalDateTime.parse(year + " " + line.substring(0, TIME_LENGTH), TIME)
                            .atZone(zone)
                            .toInstant()
                            .toEpochMilli();
                    events.add(new Event(kind.get(), atMs, line));
                } catch (final DateTimeParseException noTime) {
                    // Not a line of the log, but one that quotes it.
                }
            }
        }
    }

    /** Of what a process has logged since its start. */
    public static RingLog of(final NodeProcess process) {
        final ZoneId zone = ZoneId.systemDefault();
        return new RingLog(process.log(), zone, Year.now(zone));
    }

    private static Optional<Kind> kindOf(final String line) {
        if (line.contains(LOST) || (line.contains(ENDED) && line.contains(" has ended"))) {
            return Optional.of(Kind.LOST);
        }
        if (line.contains(FORMED)) {
            return Optional.of(Kind.FORMED);
        }
        if (line.contains(MEMBERS)) {
            return Optional.of(Kind.MEMBERS);
        }
        if (line.contains(PRIMARY)) {
            return Optional.of(Kind.PRIMARY);
        }
        return line.contains(NOT_PRIMARY) ? Optional.of(Kind.NOT_PRIMARY) : Optional.empty();
    }

    /** The ring that the node is on; empty before the first decision on the newest one. */
    public Optional<Installed> installed() {
        String ringId = null;
        List<Integer> members = null;
        boolean isQuorate = false;
        for (final Event event : events) {
            switch (event.kind()) {
                case FORMED -> {
                    ringId = event.ringId();
                    members = null;
                }
                case MEMBERS -> members = event.members();
                case PRIMARY -> isQuorate = true;
                case NOT_PRIMARY -> isQuorate = false;
                case LOST -> members = members != null && event.isEndOutside(members) ? members : null;
            }
        }
        return members == null ? Optional.empty() : Optional.of(new Installed(ringId, members, isQuorate));
    }

    /** The first change to {@code members} since {@code sinceMs}. */
    public Optional<Change> changeTo(final List<Integer> members, final long sinceMs) {
        OptionalLong lostMs = OptionalLong.empty();
        boolean isQuorate = false;
        int configurations = 0;
        long configurationMs = 0;
        for (final Event event : events) {
            final boolean isSince = event.atMs() >= sinceMs;
            switch (event.kind()) {
                case LOST -> lostMs = isSince && lostMs.isEmpty() ? OptionalLong.of(event.atMs()) : lostMs;
                case PRIMARY -> isQuorate = true;
                case NOT_PRIMARY -> isQuorate = false;
                case FORMED -> {
                    configurations += isSince ? 1 : 0;
                    configurationMs = event.atMs();
                }
                case MEMBERS -> {
                    if (configurations > 0 && event.members().equals(members)) {
                        return Optional.of(
                                new Change(lostMs, configurationMs, event.atMs(), configurations, isQuorate));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** When the first configuration since {@code sinceMs} was installed. */
    public Optional<Long> firstFormedMs(final long sinceMs) {
        return events.stream()
                .filter(event -> event.kind() == Kind.FORMED && event.atMs() >= sinceMs)
                .map(Event::atMs)
                .findFirst();
    }

    /** How many configurations the node has installed. */
    public long formations() {
        return events.stream().filter(event -> event.kind() == Kind.FORMED).count();
    }
}
