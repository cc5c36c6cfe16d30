/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A case of a table about the members of one ring: what each has stored and configured, and what must follow. */
record RingTable(String name, List<Claimant> members, List<String> steps) {
    /** What the ring would call a new cluster. */
    static final Identity PROPOSAL = new Identity(new ClusterId('N'), 100, false, false);

    /** Reads the cases of a resource. The head of {@code cluster-choice-table.txt} explains the lines. */
    static Stream<RingTable> read(final String resource) throws IOException {
        final List<RingTable> cases = new ArrayList<>();
        Roster file = null;
        try (InputStream in = RingTable.class.getResourceAsStream(resource)) {
            for (final String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith("case ")) {
                    cases.add(new RingTable(line.substring("case ".length()), new ArrayList<>(), new ArrayList<>()));
                } else if (line.startsWith("file ")) {
                    file = roster(line.substring("file ".length()));
                } else if (line.matches("\\d: .*")) {
                    cases.get(cases.size() - 1).members.add(member(line, file));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    cases.get(cases.size() - 1).steps.add(line);
                }
            }
        }
        return cases.stream();
    }

    /** Each digit is a vote of that node: {@code 1123} is nodes 1 to 3, of which node 1 has two votes. */
    static Roster roster(final String digits) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        digits.chars().forEach(digit -> votes.merge(NodeId.of(digit - '0'), 1, Integer::sum));
        return new Roster(votes, digits.length(), TallyModes.PLAIN);
    }

    static String digitsOf(final Roster roster) {
        final StringBuilder digits = new StringBuilder();
        roster.votes().forEach((node, votes) -> digits.append(node.toString().repeat(votes)));
        return digits.toString();
    }

    static String digitsOf(final NodeSet nodes) {
        return nodes.asList().stream().map(NodeId::toString).collect(Collectors.joining());
    }

    private static Claimant member(final String line, final Roster commonFile) {
        final List<String> words = List.of(line.split(" ", -1));
        final Roster file = valueOf("file=", words).map(RingTable::roster).orElse(commonFile);
        final Identity identity = List.of("new", "-").contains(words.get(1))
                ? Identity.NONE
                : new Identity(
                        new ClusterId(words.get(1).charAt(0)),
                        1,
                        !words.contains("unsettled"),
                        words.contains("renamed"));
        final RosterRecord record = words.get(1).equals("new")
                ? RosterRecord.first(file)
                : new RosterRecord(
                        valueOf("number=", words).map(Long::parseLong).orElse(1L),
                        roster(words.get(2)),
                        Optional.empty(),
                        identity);
        return new Claimant(
                NodeId.of(line.charAt(0) - '0'),
                record,
                file,
                new QuorumMessage.Claim(
                        identity,
                        0,
                        0,
                        words.contains("data"),
                        words.contains("running"),
                        words.contains("running") || words.contains("ran"),
                        words.contains("damaged")));
    }

    private static Optional<String> valueOf(final String key, final List<String> words) {
        return words.stream()
                .filter(word -> word.startsWith(key))
                .map(word -> word.substring(key.length()))
                .findFirst();
    }

    @Override
    public String toString() {
        return name;
    }
}
