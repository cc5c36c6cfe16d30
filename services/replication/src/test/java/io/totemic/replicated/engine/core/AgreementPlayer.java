/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.core.NewLife;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives an {@link Agreement} the reports of a row of {@code agreement-table.txt}, and says what it decides. */
final class AgreementPlayer {
    static final String TABLE = "agreement-table.txt";

    private static final ClusterId CLUSTER = new ClusterId(7);
    private static final long FIRST_LIFE = 4;
    private static final Pattern STATE = Pattern.compile("(?:(\\d+):)?(\\d+)/(\\d+)([a-z]*)");
    private static final Pattern VOTES = Pattern.compile("votes=(\\d+)");
    private static final Pattern EXPECTED = Pattern.compile("expected=(\\d+)");

    private AgreementPlayer() {}

    static String play(final String kind, final String reports) {
        return describe(agreementOf(kind, reports));
    }

    static Agreement agreementOf(final String kind, final String reports) {
        final String[] words = reports.split(" +");
        final Matcher givenVotes = VOTES.matcher(kind);
        final String digits = givenVotes.find() ? givenVotes.group(1) : "1".repeat(words.length);
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        final Map<GroupMember, String> present = new TreeMap<>();
        for (int i = 0; i < words.length; i++) {
            votes.put(NodeId.of(i + 1), digits.charAt(i) - '0');
            if (!words[i].equals("-")) {
                present.put(new GroupMember(NodeId.of(i + 1), 1), words[i]);
            }
        }
        final Matcher lowered = EXPECTED.matcher(kind);
        final int expected = lowered.find()
                ? Integer.parseInt(lowered.group(1))
                : votes.values().stream().mapToInt(Integer::intValue).sum();
        final List<GroupMember> members = List.copyOf(present.keySet());
        final Round round = new Round(100, members.get(0), 1);
        final Agreement agreement =
                new Agreement(round, members, expected, new AgreedRoster(CLUSTER, true, 1, votes, expected));
        final NodeSet nodes = NodeSet.copyOf(votes.keySet());
        present.forEach((member, word) -> agreement.onTold(member, tellOf(round, kind, word, nodes)));
        if (kind.contains("forced")) {
            agreement.onAskedToBegin();
        }
        return agreement;
    }

    private static ReplicaMessage.Tell tellOf(
            final Round round, final String kind, final String word, final NodeSet nodes) {
        final boolean hasDisk = kind.startsWith("durable");
        final Matcher state = STATE.matcher(word);
        final boolean hasState = state.matches();
        final String flags = hasState ? state.group(4) : "";
        final boolean isAdopted = flags.contains("a") || flags.contains("b");
        final boolean isOwned = hasState && !isAdopted && !flags.contains("o");
        final Provenance provenance = new Provenance(
                originOf(word, flags, hasDisk && hasState),
                hasDisk,
                !word.equals("new") && !isAdopted,
                hasDisk && (isAdopted || flags.matches(".*[fr].*")),
                hasDisk && hasState && !isAdopted ? nodes.size() : 0,
                flags.contains("s"),
                flags.contains("s"));
        final List<NodeSet> sets = hasState && !isAdopted && !kind.startsWith("lock") ? List.of(nodes) : List.of();
        return new ReplicaMessage.Tell(
                round,
                hasState ? versionOf(state) : word.startsWith("lost") ? lostOn(word) : Version.UNKNOWN,
                flags.contains("w"),
                newLifeOf(kind),
                provenance,
                new Counting(new ReplicaSet(isOwned ? CLUSTER : ClusterId.NONE, sets), 0, !flags.contains("v")),
                List.of(),
                false,
                false,
                Mark.NONE,
                Novelty.UNKNOWN);
    }

    private static Version versionOf(final Matcher state) {
        final long life = state.group(1) == null ? FIRST_LIFE : Long.parseLong(state.group(1));
        final long index = Long.parseLong(state.group(3));
        final Version version = new Version(life, Long.parseLong(state.group(2)), index, -1);
        // The index also serves as the time of a backup.
        return state.group(4).contains("b") ? version.restored(index, 0) : version;
    }

    private static Version lostOn(final String word) {
        return Version.forgotten(FIRST_LIFE, Long.parseLong(word.substring("lost".length())));
    }

    private static Provenance.Origin originOf(final String word, final String flags, final boolean hasFile) {
        if (word.equals("damaged") || flags.contains("d")) {
            return Provenance.Origin.DAMAGED;
        }
        if (flags.contains("r")) {
            return Provenance.Origin.REOPENED;
        }
        return hasFile ? Provenance.Origin.INTACT : Provenance.Origin.VOLATILE;
    }

    private static NewLife newLifeOf(final String kind) {
        if (kind.startsWith("lock")) {
            return NewLife.WHEN_QUORATE;
        }
        return kind.contains("complete") ? NewLife.WHEN_COMPLETE : NewLife.WHEN_TOLD;
    }

    private static String describe(final Agreement agreement) {
        if (!agreement.isEnough()) {
            return agreement.isEnoughOnNextRing() ? "wait for the next ring" : "wait";
        }
        final List<String> parts = new ArrayList<>();
        if (agreement.isFromNothing()) {
            parts.add("begin from nothing");
        } else {
            final boolean isNewLife = agreement.isNewLife() || agreement.isAdoption();
            parts.add((isNewLife ? "new life from " : "continue from ")
                    + agreement.source().node());
            if (!agreement.lagging().isEmpty()) {
                parts.add(agreement.isHeldByEnough() ? "send meanwhile" : "send first");
            }
        }
        if (agreement.hasTooFewCopies()) {
            parts.add("too few copies");
        }
        for (final Report report : agreement.reports().all()) {
            if (agreement.hasUnrelatedState(report.member())) {
                parts.add(report.member().node() + " ends");
            } else if (agreement.isDisregarded(report.member())) {
                parts.add(report.member().node() + " has no say");
            }
        }
        return String.join(", ", parts);
    }
}
