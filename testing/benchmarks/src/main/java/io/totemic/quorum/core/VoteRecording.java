/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.TieBreaker;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What nodes with Corosync's votequorum received and did, as {@code totemic bench vqsim} records it, and whether
 * Totemic's vote counts do the same when they receive the same.
 *
 * <p>The text begins with the votes and the options of all nodes. Then come steps, such as {@code up 0:1}, each
 * followed by a line for every node that took part, with its events in their order:
 *
 * <ul>
 *   <li>{@code [1,2]}: a configuration of nodes 1 and 2 begins.
 *   <li>{@code <2:2/1/3/8}: node 2 has reported about node 2 votes, expected votes and flags; about node 0, which is
 *       its quorum device, only if there is one in the configuration.
 *   <li>{@code W}: the window of last_man_standing has passed.
 *   <li>{@code >2/1/3/8}: the node reports. {@code Q}, {@code N}: it notifies its clients that it is quorate, or not.
 * </ul>
 *
 * <p>The real program completes a configuration in a timer of 10 ms: it reports about itself and its device, if it has
 * not done so yet, and decides at once. A timer leaves no event of its own, so one is run here where the node did
 * something that no message explains.
 */
public final class VoteRecording {

    private static final String LIST = "list:";
    private static final String EXPECTED = "expected:";
    private static final String DEVICE = "device:";
    private static final String VOTES = "votes ";
    private static final String OPTIONS = "options ";

    private VoteRecording() {}

    /** The first lines of a recording of nodes with these settings. */
    public static String header(final VoteQuorumSettings settings) {
        final TallyModes modes = settings.modes();
        final StringBuilder text = new StringBuilder(VOTES)
                .append(settings.votes().values().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .append('\n')
                .append(OPTIONS)
                .append(EXPECTED)
                .append(settings.expectedVotes());
        settings.device().ifPresent(device -> text.append(' ').append(DEVICE).append(device.votes()));
        text.append(modes.isTwoNode() ? " two_node" : "");
        text.append(modes.isWaitForAll() ? " wait_for_all" : "");
        text.append(modes.isLastManStanding() ? " last_man_standing" : "");
        text.append(modes.allowsDownscale() ? " allow_downscale" : "");
        text.append(modes.isTrackingExpectedVotes() ? " expected_votes_tracking" : "");
        switch (modes.tieBreaker().kind()) {
            case LOWEST -> text.append(" lowest");
            case HIGHEST -> text.append(" highest");
            case LIST ->
                text.append(' ')
                        .append(LIST)
                        .append(modes.tieBreaker().nodes().stream()
                                .map(NodeId::toString)
                                .collect(Collectors.joining(",")));
            case NONE -> {
                // Without an option.
            }
        }
        return text.append('\n').toString();
    }

    /**
     * The first event that differs between a recording and Totemic's vote counts, with its step; empty if none does.
     */
    public static Optional<String> difference(final String recording) {
        final List<String> lines = recording.lines().toList();
        final VoteQuorumSettings settings = settings(lines.get(0), lines.get(1));
        final Map<Integer, Node> nodes = new HashMap<>();
        String step = "";
        for (final String line : lines.subList(2, lines.size())) {
            final int colon = line.indexOf(": ");
            if (colon < 0) {
                step = line;
                if (step.startsWith("up ")) {
                    final int started = Integer.parseInt(step.substring(step.indexOf(':') + 1));
                    nodes.put(started, new Node(started, settings));
                }
                continue;
            }
            final int node = Integer.parseInt(line.substring(0, colon));
            final Optional<String> difference = nodes.get(node).follow(line.substring(colon + 2));
            if (difference.isPresent()) {
                return Optional.of("after '" + step + "' node " + node + ": " + difference.get());
            }
        }
        return Optional.empty();
    }

    private static VoteQuorumSettings settings(final String votesLine, final String optionsLine) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        for (final String each : votesLine.substring(VOTES.length()).split(" ", -1)) {
            votes.put(NodeId.of(votes.size() + 1), Integer.valueOf(each));
        }
        final List<String> options =
                List.of(optionsLine.substring(OPTIONS.length()).split(" ", -1));
        TieBreaker tieBreaker = options.contains("lowest") ? TieBreaker.LOWEST : TieBreaker.NONE;
        tieBreaker = options.contains("highest") ? TieBreaker.HIGHEST : tieBreaker;
        int expected = 0;
        Optional<DeviceSettings> device = Optional.empty();
        for (final String option : options) {
            if (option.startsWith(LIST)) {
                tieBreaker = TieBreaker.list(nodes(option.substring(LIST.length())));
            } else if (option.startsWith(EXPECTED)) {
                expected = Integer.parseInt(option.substring(EXPECTED.length()));
            } else if (option.startsWith(DEVICE)) {
                device = Optional.of(new DeviceSettings(Integer.parseInt(option.substring(DEVICE.length())), 1, 1));
            }
        }
        final TallyModes modes = new TallyModes(
                options.contains("two_node"),
                options.contains("wait_for_all"),
                options.contains("last_man_standing"),
                tieBreaker,
                options.contains("allow_downscale"),
                options.contains("expected_votes_tracking"));
        return new VoteQuorumSettings(NodeId.of(1), true, votes, expected, modes, false, 1, device, 0);
    }

    private static List<NodeId> nodes(final String numbers) {
        return Arrays.stream(numbers.split(",", -1))
                .map(number -> NodeId.of(Long.parseLong(number)))
                .toList();
    }

    /** The vote count of one node. */
    private static final class Node {

        private final NodeId self;
        private final VoteTally tally;
        private final boolean hasDevice;

        /** What it has done and the recording must have next. */
        private final Deque<String> due = new ArrayDeque<>();

        private int timers;
        private boolean hasReported;
        private boolean isInSync;

        private Node(final int self, final VoteQuorumSettings settings) {
            this.self = NodeId.of(self);
            hasDevice = settings.device().isPresent();
            tally = VoteTally.starting(settings.seenFrom(this.self));
            // A node that is quorate alone decides that at its start. Then it reports, and begins with itself.
            if (tally.isQuorate()) {
                decide();
            }
            report();
            begin(List.of(this.self));
        }

        private Optional<String> follow(final String events) {
            for (final String event : events.split(" ", -1)) {
                final boolean isInput = "[<W".indexOf(event.charAt(0)) >= 0;
                if (!isInput && due.isEmpty() && timers > 0) {
                    runTimer();
                }
                final String expected = isInput ? "nothing" : event;
                final String done = due.isEmpty() ? "nothing" : due.poll();
                if (!done.equals(expected)) {
                    return Optional.of("votequorum did " + expected + " before " + event + ", Totemic did " + done);
                }
                if (isInput) {
                    receive(event);
                }
            }
            return due.isEmpty() ? Optional.empty() : Optional.of("votequorum did nothing, Totemic did " + due.poll());
        }

        private void receive(final String event) {
            final boolean before = tally.isQuorate();
            switch (event.charAt(0)) {
                case '[' -> begin(nodes(event.substring(1, event.length() - 1)));
                case '<' -> {
                    final int colon = event.indexOf(':');
                    final int[] info = Arrays.stream(event.substring(colon + 1).split("/", -1))
                            .mapToInt(Integer::parseInt)
                            .toArray();
                    tally.onNodeInfo(
                            NodeId.of(Long.parseLong(event.substring(1, colon))),
                            new NodeInfo(info[0] == 0 ? null : NodeId.of(info[0]), info[1], info[2], info[3]));
                }
                default -> {
                    if (tally.isWindowOpen()) {
                        tally.onWindowExpired(tally.window());
                    }
                }
            }
            if (!isInSync && tally.isQuorate() != before) {
                decide();
            }
        }

        private void begin(final List<NodeId> members) {
            tally.beginSync(NodeSet.copyOf(members));
            isInSync = true;
            hasReported = false;
            timers++;
        }

        private void runTimer() {
            timers--;
            if (!hasReported) {
                hasReported = true;
                report();
                if (hasDevice) {
                    due.add(">0/" + tally.deviceInfo().votes() + "/0/0");
                }
            }
            tally.finishSync();
            decide();
            isInSync = false;
        }

        /** The real one sends the flags of its own last message, even if it has lost quorum since. */
        private void report() {
            final NodeEntry own = tally.nodes().get(self);
            due.add(">" + self + "/" + own.votes() + "/" + own.expectedVotes() + "/" + own.flags());
        }

        private void decide() {
            due.add(tally.isQuorate() ? "Q" : "N");
        }
    }
}
