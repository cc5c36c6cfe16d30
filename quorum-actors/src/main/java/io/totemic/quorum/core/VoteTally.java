/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumExplanation.Rule;
import io.totemic.protocol.QuorumStatus.NodeState;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the votes as one node sees them and decides whether the node is quorate. Every node maintains its own vote
 * count and a copy of that of every other member. All of them are updated in the order in which the ring delivers
 * messages, see {@link RingTally}.
 *
 * <p>The number of votes needed never decreases by itself, and increases if more votes than expected are present. With
 * {@code wait_for_all}, a node that lost quorum waits until all nodes are present again or a quorate node appears.
 *
 * <p>Not thread-safe; called only by the votequorum actor. Source: votequorum(5).
 */
public final class VoteTally {

    private final NodeId self;
    private final TreeMap<NodeId, NodeEntry> nodes = new TreeMap<>();
    private final CountedMembers counted = new CountedMembers(nodes);
    private TallyModes modes;
    private NodeSet members = NodeSet.EMPTY;
    private NodeSet previousMembers = NodeSet.EMPTY;
    private int quorum;
    private boolean isQuorate;
    private boolean isWaitingForAll;
    private NodeId lowest;
    private NodeId highest;
    private int expectedVotesBarrier;
    private int trackedVotes;
    private int deviceVotes;
    /** See {@link #giveUpAbsentNodes}. The barrier then has the votes of the nodes that are left. */
    private boolean isDeviceLimited;

    private int window;
    private boolean isWindowOpen;
    private Rule rule = Rule.NOTHING_COUNTED;

    private VoteTally(final NodeId self, final TallyModes modes) {
        this.self = self;
        this.modes = modes;
    }

    /** Creates the vote count of a node that has just started. */
    public static VoteTally starting(final VoteQuorumSettings settings) {
        final VoteTally tally = new VoteTally(settings.self(), settings.modes());
        tally.deviceVotes = settings.device().map(DeviceSettings::votes).orElse(0);
        final int expected = tally.modes.isTrackingExpectedVotes() && settings.trackedVotes() > 0
                ? settings.trackedVotes()
                : settings.expectedVotes();
        tally.trackedVotes = tally.modes.isTrackingExpectedVotes() ? settings.trackedVotes() : 0;
        tally.nodes.put(tally.self, new NodeEntry(NodeState.MEMBER, settings.ownVotes(), expected, NodeFlags.FIRST));
        tally.expectedVotesBarrier = expected;
        tally.waitForAll(tally.modes.isWaitForAll());
        tally.recalculate(false, false);
        return tally;
    }

    /** Creates a vote count that continues from {@code state}. */
    static VoteTally of(final TallyState state) {
        final VoteTally tally = new VoteTally(state.self(), state.modes());
        tally.nodes.putAll(state.nodes());
        tally.members = state.members();
        tally.previousMembers = state.previousMembers();
        tally.quorum = state.quorum();
        tally.isQuorate = tally.own().has(NodeFlags.QUORATE);
        tally.waitForAll(state.isWaitingForAll() && state.modes().isWaitForAll());
        tally.lowest = state.lowest();
        tally.highest = state.highest();
        tally.expectedVotesBarrier = state.expectedVotesBarrier();
        tally.trackedVotes = state.trackedVotes();
        tally.deviceVotes = state.deviceVotes();
        tally.isDeviceLimited = state.isDeviceLimited();
        tally.window = state.window();
        tally.isWindowOpen = state.isWindowOpen();
        return tally;
    }

    /** The complete state. */
    TallyState state() {
        final TreeMap<NodeId, NodeEntry> known = new TreeMap<>(nodes);
        known.compute(self, (id, own) -> own.withFlag(NodeFlags.QUORATE, isQuorate));
        return new TallyState(
                self,
                modes,
                known,
                members,
                previousMembers,
                quorum,
                lowest,
                highest,
                expectedVotesBarrier,
                trackedVotes,
                deviceVotes,
                window,
                isWindowOpen,
                isWaitingForAll,
                isDeviceLimited);
    }

    /**
     * The report of this node about itself, sent when a configuration begins or when one of its values has changed.
     */
    public NodeInfo nodeInfo() {
        final NodeEntry own = own();
        final int flags = own.withFlag(NodeFlags.WAITING_FOR_ALL, isWaitingForAll)
                .withFlag(NodeFlags.QUORATE, isQuorate)
                .flags();
        return new NodeInfo(self, own.votes(), own.expectedVotes(), flags);
    }

    /** The report of this node about its quorum device. */
    public NodeInfo deviceInfo() {
        return new NodeInfo(null, deviceVotes, own().expectedVotes(), 0);
    }

    /** A configuration with {@code newMembers} begins. */
    public void beginSync(final NodeSet newMembers) {
        if (newMembers.size() > 1) {
            nodes.compute(self, (id, own) -> own.withFlag(NodeFlags.FIRST, false));
        }
        boolean hasSomebodyLeft = false;
        for (final NodeId member : members) {
            if (!newMembers.contains(member)) {
                nodes.computeIfPresent(member, (id, entry) -> entry.with(NodeState.DEAD));
                hasSomebodyLeft = true;
            }
        }
        if (modes.isLastManStanding()
                && ((newMembers.size() >= quorum && hasSomebodyLeft)
                        || (newMembers.size() <= quorum && modes.tieBreaker().isOn() && counted.contains(lowest)))) {
            isWindowOpen = true;
            window++;
        }
        previousMembers = members;
        members = newMembers;
    }

    /** All members have exchanged their reports. */
    public void finishSync() {
        recalculate(false, false);
    }

    /** Applies a report of {@code sender} about itself or its quorum device. */
    public void onNodeInfo(final NodeId sender, final NodeInfo info) {
        if (info.node() == null) {
            final boolean isFollowed =
                    !isQuorate && nodes.containsKey(sender) && nodes.get(sender).has(NodeFlags.QUORATE);
            final int before = deviceVotes;
            deviceVotes = isFollowed ? info.votes() : Math.max(deviceVotes, info.votes());
            if (deviceVotes != before) {
                recalculate(false, false);
            }
            return;
        }
        final boolean isLeaving = info.has(NodeFlags.LEAVING);
        boolean allowDecrease = isLeaving;
        if (!isQuorate && info.has(NodeFlags.QUORATE)) {
            // The expected votes of a quorate node take precedence.
            allowDecrease = true;
            setOwnExpectedVotes(info.expectedVotes());
        }
        final boolean imposes = info.has(NodeFlags.QUORATE) || modes.isTrackingExpectedVotes();
        final NodeEntry after = new NodeEntry(
                isLeaving ? NodeState.LEAVING : NodeState.MEMBER,
                info.votes(),
                imposes ? info.expectedVotes() : own().expectedVotes(),
                info.flags());
        final NodeEntry before = nodes.put(info.node(), after);
        if (modes.isLastManStanding() && info.votes() > 1) {
            modes = modes.withoutLastManStanding();
            isWindowOpen = false;
        }
        if (!after.equals(before) || info.node().equals(self) || after.has(NodeFlags.FIRST)) {
            recalculate(allowDecrease, isLeaving);
        }
        // Read the entry again: the recalculation may have cleared this node's own flag. The end of the wait takes
        // effect with the next recalculation.
        if (modes.isWaitForAll()) {
            final NodeEntry now = nodes.get(info.node());
            if (now.has(NodeFlags.QUORATE) && !now.has(NodeFlags.WAITING_FOR_ALL)) {
                waitForAll(false);
            }
        }
    }

    /** Applies a change requested by an operator. */
    void onReconfigure(final QuorumMessage.Reconfigure change) {
        switch (change.parameter()) {
            case EXPECTED_VOTES -> {
                if (change.value() > 0) {
                    isDeviceLimited = false;
                    expect(change.value());
                }
            }
            case NODE_VOTES -> {
                if (nodes.containsKey(change.node())) {
                    nodes.compute(change.node(), (id, entry) -> entry.withVotes(change.value()));
                    recalculate(true, false);
                }
            }
            case CANCEL_WAIT_FOR_ALL -> stopWaitingForAll();
        }
    }

    void stopWaitingForAll() {
        waitForAll(false);
        recalculate(false, false);
    }

    private void expect(final int votes) {
        nodes.replaceAll((id, entry) -> entry.isMember() ? entry.withExpectedVotes(votes) : entry);
        expectedVotesBarrier = votes;
        if (modes.isTrackingExpectedVotes()) {
            setOwnExpectedVotes(Math.max(own().expectedVotes(), trackedVotes));
        }
        recalculate(true, false);
    }

    /**
     * Expects only the members, and counts the device with fewer votes than they have, so that they are a majority
     * without it. That lasts until a node with a vote joins, or the roster or the expected votes change.
     */
    void giveUpAbsentNodes() {
        limitDeviceTo(Math.max(1, counted.votes()));
    }

    /** Expects this many votes of nodes, which an operator has said are all that is left. */
    void limitDeviceTo(final int votesLeft) {
        isDeviceLimited = true;
        waitForAll(false);
        expect(votesLeft);
    }

    /** The votes that were left when absent nodes were given up; 0 if none are given up. */
    int votesLeft() {
        return isDeviceLimited ? expectedVotesBarrier : 0;
    }

    boolean isDeviceLimited() {
        return isDeviceLimited;
    }

    /** Counts by another roster from now on. What operators changed at run time is forgotten. */
    void follow(final Roster roster) {
        modes = roster.modes();
        isDeviceLimited = false;
        nodes.keySet()
                .removeIf(node -> !node.equals(self) && !roster.votes().containsKey(node) && !counted.contains(node));
        nodes.replaceAll(
                (node, entry) -> entry.withVotes(roster.votesOf(node)).withExpectedVotes(roster.expectedVotes()));
        expectedVotesBarrier = roster.expectedVotes();
        if (modes.isTrackingExpectedVotes()) {
            setOwnExpectedVotes(Math.max(own().expectedVotes(), trackedVotes));
        }
        if (!modes.isWaitForAll()) {
            waitForAll(false);
        }
        if (!modes.isLastManStanding()) {
            isWindowOpen = false;
        }
        recalculate(true, false);
    }

    /** Like {@link #follow}, for a node that has never been quorate. */
    void startWith(final Roster roster) {
        isQuorate = false;
        nodes.compute(self, (id, own) -> own.withFlag(NodeFlags.QUORATE, false));
        waitForAll(roster.modes().isWaitForAll());
        follow(roster);
    }

    /** The lowest and highest node of a majority by another cluster's roster must not break a tie in this one. */
    void forgetTieBreakers() {
        lowest = null;
        highest = null;
    }

    /** The device has these votes from now on. No fewer votes are then expected than after a restart. */
    void countDeviceWith(final int votes) {
        final int lost = deviceVotes - votes;
        deviceVotes = votes;
        if (lost > 0) {
            final int least = Math.max(expectedVotesBarrier, trackedVotes);
            nodes.replaceAll((node, entry) -> entry.withExpectedVotes(Math.max(least, entry.expectedVotes() - lost)));
        }
        if (lost != 0) {
            recalculate(lost > 0, false);
        }
    }

    /** Sets the highest expected votes so far, which may have been those of another cluster. */
    void track(final int votes) {
        trackedVotes = votes;
    }

    /** These nodes have no votes from now on; used for hypothetical counts. */
    void discount(final NodeSet voteless) {
        nodes.replaceAll((node, entry) -> voteless.contains(node) ? entry.withVotes(0) : entry);
        recalculate(false, false);
    }

    /**
     * The last_man_standing window with number {@code expired} has expired. Ignored if another window was opened since.
     */
    public void onWindowExpired(final int expired) {
        if (isWindowOpen && expired == window) {
            isWindowOpen = false;
            if (isQuorate) {
                recalculate(true, true);
            }
        }
    }

    /** Closes the window; used for hypothetical configurations. */
    void closeWindow() {
        isWindowOpen = false;
    }

    /** Adopts the decision of another member that is quorate by its own rule. */
    void adopt(final VoteTally decider) {
        isQuorate = true;
        waitForAll(false);
        quorum = decider.quorum;
        lowest = decider.lowest;
        highest = decider.highest;
        setOwnExpectedVotes(decider.own().expectedVotes());
        nodes.compute(self, (id, own) -> own.withFlag(NodeFlags.QUORATE, true));
    }

    /** Why expected votes cannot be set to {@code expectedVotes} now; empty if they can. */
    Optional<String> refusalOfExpectedVotes(final int expectedVotes) {
        if (expectedVotes < totalVotes()) {
            return Optional.of("expected votes " + expectedVotes + " are fewer than the " + totalVotes()
                    + " votes that are present");
        }
        if (expectedVotes < 1 || expectedVotes > VoteQuorumSettings.EXPECTED_VOTES_MAX) {
            return Optional.of(
                    "expected votes " + expectedVotes + ", must be 1.." + VoteQuorumSettings.EXPECTED_VOTES_MAX);
        }
        final int needed = quorum(true, expectedVotes, false);
        return isQuorate && needed > totalVotes()
                ? Optional.of("expected votes " + expectedVotes + " make the quorum " + needed + ", more than the "
                        + totalVotes() + " votes that are present")
                : Optional.empty();
    }

    /** Why the votes of {@code node} cannot be set to {@code votes} now; empty if they can. */
    Optional<String> refusalOfVotes(final NodeId node, final int votes) {
        final NodeEntry before = nodes.get(node);
        if (before == null) {
            return Optional.of("node " + node + " has never been seen");
        }
        if (votes < 0 || votes > VoteQuorumSettings.VOTES_MAX) {
            return Optional.of("votes " + votes + ", must be 0.." + VoteQuorumSettings.VOTES_MAX);
        }
        nodes.put(node, before.withVotes(votes));
        final int total = totalVotes();
        final int needed = quorum(true, 0, true);
        nodes.put(node, before);
        return needed < total / 2 || needed > total
                ? Optional.of(votes + " votes of node " + node + " make the quorum " + needed + ", with " + total
                        + " votes present")
                : Optional.empty();
    }

    // The number of votes needed.
    private int quorum(final boolean allowDecrease, final int maxExpected, final boolean keepsDownscale) {
        int highestExpected = 0;
        int count = 0;
        for (final NodeEntry entry : nodes.values()) {
            if (entry.isMember()) {
                highestExpected = Math.max(highestExpected, entry.expectedVotes());
                count++;
            }
        }
        if (own().has(NodeFlags.DEVICE_CAST_VOTE)) {
            count++;
        }
        if (maxExpected > 0) {
            highestExpected = keepsDownscale && modes.allowsDownscale() && allowDecrease
                    ? Math.max(expectedVotesBarrier, maxExpected)
                    : maxExpected;
        }
        int needed = Math.max(majorityOf(highestExpected), majorityOf(totalVotes()));
        if (!allowDecrease) {
            needed = Math.max(needed, quorum);
        }
        return modes.isTwoNode() && count <= 2 ? 1 : needed;
    }

    private void recalculate(final boolean allowDecrease, final boolean byCurrentNodes) {
        isDeviceLimited = isDeviceLimited && areMembersAllThatIsLeft();
        int votes = allowedDeviceVotes();
        int count = votes > 0 ? 1 : 0;
        for (final NodeEntry entry : nodes.values()) {
            if (entry.isMember()) {
                votes += entry.votes();
                count++;
            }
        }
        if (votes > own().expectedVotes()) {
            setOwnExpectedVotes(votes);
        }
        if (modes.isTrackingExpectedVotes()) {
            // Members that are not quorate impose what they expect, but do not change what this node expects. After a
            // restart without them, it must still expect as much.
            for (final NodeEntry entry : nodes.values()) {
                trackedVotes = Math.max(trackedVotes, entry.isMember() ? entry.expectedVotes() : 0);
            }
        }
        quorum = quorum(allowDecrease, byCurrentNodes ? count : 0, true);
        if (byCurrentNodes) {
            final int present = count;
            nodes.replaceAll((id, entry) -> entry.isMember() ? entry.withExpectedVotes(present) : entry);
        }
        decide(totalVotes());
    }

    /** False once a node that was given up is back, or a member has imposed the expected votes of the whole cluster. */
    private boolean areMembersAllThatIsLeft() {
        return counted.votes() <= expectedVotesBarrier
                && !counted.any(entry -> entry.expectedVotes() >= 2L * expectedVotesBarrier);
    }

    private void decide(final int total) {
        if (modes.isWaitForAll() && isWaitingForAll) {
            if (total != own().expectedVotes()) {
                Invariants.check(!isQuorate, "node %s waits for all and is quorate", self);
                rule = Rule.WAITING_FOR_ALL;
                return;
            }
            waitForAll(false);
        }
        rule = ruleOf(total);
        isQuorate = rule.grants();
        nodes.compute(self, (id, own) -> own.withFlag(NodeFlags.QUORATE, isQuorate));
        if (modes.isWaitForAll()) {
            waitForAll(!isQuorate);
        }
    }

    private void waitForAll(final boolean isNowWaiting) {
        isWaitingForAll = isNowWaiting;
        nodes.compute(self, (id, own) -> own.withFlag(NodeFlags.WAITING_FOR_ALL, isNowWaiting));
    }

    private Rule ruleOf(final int total) {
        if (quorum <= total) {
            lowest = counted.lowest();
            highest = counted.highest();
            return modes.isTwoNode() && total < majorityOf(own().expectedVotes()) ? Rule.TWO_NODE : Rule.MAJORITY;
        }
        Rule refusal = Rule.BELOW_QUORUM;
        if (modes.tieBreaker().isOn() && total == own().expectedVotes() / 2) {
            if (previousMembers.size() - members.size() >= quorum) {
                refusal = Rule.TOO_MANY_LEFT_AT_ONCE;
            } else if (tie().isWon(counted)) {
                return Rule.TIE_BREAKER_HERE;
            } else {
                refusal = Rule.TIE_BREAKER_ELSEWHERE;
            }
        }
        return own().has(NodeFlags.DEVICE_MASTER_WINS) && counted.haveMaster() ? Rule.MASTER_WINS : refusal;
    }

    private Tie tie() {
        return new Tie(modes.tieBreaker(), lowest, highest, members, previousMembers);
    }

    private NodeEntry own() {
        return nodes.get(self);
    }

    private void setOwnExpectedVotes(final int expectedVotes) {
        nodes.compute(self, (id, own) -> own.withExpectedVotes(expectedVotes));
    }

    private static int majorityOf(final int votes) {
        return votes / 2 + 1;
    }

    /** Explains the last decision. */
    QuorumExplanation explanation() {

        return new QuorumExplanation(
                rule,
                self,
                own().expectedVotes(),
                totalVotes(),
                quorum,
                countedDeviceVotes(),
                counted.votesByNode(),
                rule == Rule.TIE_BREAKER_HERE || rule == Rule.TIE_BREAKER_ELSEWHERE ? tie().decider() : null);
    }

    /** Votes present, including those of the quorum device if it casts them. */
    public int totalVotes() {
        return countedDeviceVotes() + counted.votes();
    }

    private int allowedDeviceVotes() {
        return isDeviceLimited ? Math.min(deviceVotes, Math.max(0, expectedVotesBarrier - 1)) : deviceVotes;
    }

    private int countedDeviceVotes() {
        return own().has(NodeFlags.DEVICE_CAST_VOTE) ? allowedDeviceVotes() : 0;
    }

    public boolean isQuorate() {
        return isQuorate;
    }

    /** Whether the node is quorate by its own rule and did not only adopt the decision of another member. */
    boolean isQuorateByItself() {
        return isQuorate && rule.grants();
    }

    int deviceVotes() {
        return deviceVotes;
    }

    int trackedVotes() {
        return trackedVotes;
    }

    public int window() {
        return window;
    }

    public boolean isWindowOpen() {
        return isWindowOpen;
    }

    TallyModes modes() {
        return modes;
    }

    public SortedMap<NodeId, NodeEntry> nodes() {
        return nodes;
    }
}
