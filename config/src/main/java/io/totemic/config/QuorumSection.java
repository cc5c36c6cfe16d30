/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.TieBreaker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sections quorum and quorum.device, with the rules between them and the nodelist. Source: votequorum(5). */
final class QuorumSection {

    private static final int VOTES_MAX = 1_000_000;
    private static final String VOTEQUORUM = "corosync_votequorum";
    private static final String NO_PROVIDER = "none";

    private final Findings findings;
    private final SectionValues quorum;
    private final SectionValues device;
    private final NodeListSection nodeList;
    private final boolean isFenced;

    QuorumSection(
            final Findings findings,
            final SectionValues quorum,
            final SectionValues device,
            final NodeListSection nodeList,
            final boolean isFenced) {
        this.findings = findings;
        this.quorum = quorum;
        this.device = device;
        this.nodeList = nodeList;
        this.isFenced = isFenced;
    }

    /** Reports options that exclude each other, and adds notices for options that another one disables. */
    void check() {
        if (quorum.isBad("provider")) {
            return;
        }
        if (provider().isEmpty()) {
            noticeNoProvider();
            return;
        }
        if (!quorum.text("provider").equals(VOTEQUORUM)) {
            quorum.notice("provider", "is " + quorum.text("provider") + ", which is treated as " + VOTEQUORUM);
        }
        if (quorum.isBad("two_node", "expected_votes") || nodeList.hasBadVotes() || nodeList.count() == 0) {
            return;
        }
        checkTieBreaker();
        checkTwoNode();
        if (hasDevice()) {
            checkDevice();
        }
        noticeFencing();
    }

    /** No replica serves on a ring of several nodes that has no provider. */
    void checkKeeper(final SectionValues totemic) {
        if (totemic.text("keep").equals("yes")
                && !quorum.isBad("provider")
                && provider().isEmpty()
                && nodeList.count() > 1) {
            totemic.problem("keep", "is yes, which needs quorum.provider: set that to " + VOTEQUORUM);
        }
    }

    /** Corosync also starts without a provider, and then ignores all options. */
    private void noticeNoProvider() {
        for (final SectionValues section : List.of(quorum, device)) {
            for (final String option : section.writtenKeys()) {
                if (!option.equals("provider")) {
                    section.notice(option, "has no effect: there is no quorum.provider");
                }
            }
        }
        if (nodeList.count() > 1 && !quorum.isSet("provider")) {
            findings.notice(
                    0,
                    "quorum.provider",
                    "is not set, so each part of a split cluster is quorate: set it to " + VOTEQUORUM + ", or to "
                            + NO_PROVIDER + " if this is intended");
        }
    }

    private void checkTwoNode() {
        if (!isOn("two_node") || isTwoNode()) {
            return;
        }
        final String why;
        if (isOn("auto_tie_breaker")) {
            why = "auto_tie_breaker is on: with both, each of the two nodes would remain quorate";
        } else if (nodeList.count() != 2) {
            why = "the nodelist has " + nodeList.count() + " nodes: each of two parts could be quorate";
        } else {
            why = "expected votes are " + expectedVotes() + ", not 2";
        }
        quorum.notice("two_node", "is disabled because " + why);
    }

    private void checkTieBreaker() {
        if (!isOn("auto_tie_breaker")) {
            if (quorum.isSet("auto_tie_breaker_node")) {
                quorum.notice("auto_tie_breaker_node", "has no effect without auto_tie_breaker");
            }
            return;
        }
        if (writtenTieBreaker() == null) {
            quorum.problem(
                    "auto_tie_breaker_node",
                    "is " + Place.shown(quorum.text("auto_tie_breaker_node"))
                            + ", must be lowest, highest, or ids of nodes");
        } else if (isTieBreakerOfOddVotes() && isOn("last_man_standing")) {
            problem(
                    "auto_tie_breaker",
                    "with last_man_standing and an odd number of votes, must be used with wait_for_all");
        } else if (isTieBreakerOfOddVotes()) {
            quorum.notice(
                    "auto_tie_breaker",
                    "is disabled because the nodelist has an odd number of votes and wait_for_all is off");
        }
    }

    private void checkDevice() {
        if (device.isBad("votes")) {
            return;
        }
        if (isOn("two_node")) {
            problem("two_node", "must not be used with a quorum device");
        }
        if (isOn("last_man_standing")) {
            problem("last_man_standing", "must not be used with a quorum device");
        }
        if (tieBreaker().isOn()) {
            problem("auto_tie_breaker", "must not be used with a quorum device");
        }
        if (isOn("allow_downscale")) {
            problem("allow_downscale", "must not be used with a quorum device");
        }
        final boolean hasVotes = device.isSet("votes");
        if (isExpectedWritten() && !hasVotes) {
            findings.problem(
                    device.line("model"),
                    "quorum.device.votes",
                    "is not set, must be set together with quorum.expected_votes");
        } else if (!hasVotes && nodeList.votes() != nodeList.count()) {
            findings.problem(
                    device.line("model"),
                    "quorum.device.votes",
                    "is not set, must be set unless every node has exactly 1 vote");
        } else if (isExpectedWritten() && device.number("votes") > 0 && expectedVotes() - device.number("votes") < 2) {
            device.problem(
                    "votes",
                    "is " + device.number("votes") + " of " + expectedVotes()
                            + " expected votes, must leave at least 2 to the nodes");
        }
    }

    private void noticeFencing() {
        if (isFenced) {
            return;
        }
        if (expectedVotes() < nodeList.votes()) {
            quorum.notice(
                    "expected_votes",
                    "is less than the " + nodeList.votes()
                            + " votes of the nodelist, which can let two parts be quorate at the same time");
        }
        for (final String mode : List.of("two_node", "last_man_standing", "auto_tie_breaker")) {
            final boolean isInForce = isOn(mode)
                    && (!mode.equals("two_node") || isTwoNode())
                    && (!mode.equals("auto_tie_breaker") || tieBreaker().isOn());
            if (isInForce) {
                quorum.notice(
                        mode,
                        "can let two parts be quorate at the same time after some failures, and no fencing is"
                                + " configured: fence lost nodes by other means, then set"
                                + " fencing: external in section totemic");
            }
        }
    }

    private void problem(final String key, final String rule) {
        quorum.problem(key, "is " + quorum.number(key) + ", " + rule);
    }

    private boolean isOn(final String key) {
        return !quorum.isBad(key) && quorum.number(key) != 0;
    }

    /** The effective provider; empty if votes are not counted. */
    private String provider() {
        final String written = quorum.text("provider");
        return written.isEmpty() || written.equals(NO_PROVIDER) ? "" : VOTEQUORUM;
    }

    private boolean hasDevice() {
        return !device.text("model").isEmpty();
    }

    private boolean isExpectedWritten() {
        return quorum.isSet("expected_votes") && quorum.number("expected_votes") != 0;
    }

    private long expectedVotes() {
        if (isExpectedWritten()) {
            return quorum.number("expected_votes");
        }
        return nodeList.votes() + (hasDevice() && !device.isSet("votes") ? nodeList.votes() - 1 : 0);
    }

    /**
     * Whether two_node takes effect. Differs from Corosync, which keeps it enabled with more than two nodes: the last
     * two nodes and a node partitioned from them can then be quorate at the same time.
     */
    private boolean isTwoNode() {
        return isOn("two_node")
                && !isOn("auto_tie_breaker")
                && nodeList.count() == 2
                && (hasDevice() || expectedVotes() == 2);
    }

    private boolean isWaitForAll() {
        return quorum.isSet("wait_for_all") ? isOn("wait_for_all") : isOn("two_node");
    }

    private boolean isTieBreakerOfOddVotes() {
        return nodeList.votes() % 2 != 0 && !isWaitForAll();
    }

    /** The effective tie-breaker. */
    private TieBreaker tieBreaker() {
        return isOn("auto_tie_breaker") && !isTieBreakerOfOddVotes() && writtenTieBreaker() != null
                ? writtenTieBreaker()
                : TieBreaker.NONE;
    }

    /** The configured tie-breaker; null if it is invalid. */
    private TieBreaker writtenTieBreaker() {
        final String text = quorum.text("auto_tie_breaker_node").strip();
        if (text.equals("lowest")) {
            return TieBreaker.LOWEST;
        }
        if (text.equals("highest")) {
            return TieBreaker.HIGHEST;
        }
        final List<NodeId> nodes = new ArrayList<>();
        for (final String word : text.split("\\s+", -1)) {
            if (!word.matches("[0-9]{1,10}") || Long.parseLong(word) == 0 || Long.parseLong(word) > NodeId.MAX) {
                return null;
            }
            nodes.add(NodeId.of(Long.parseLong(word)));
        }
        return TieBreaker.list(nodes);
    }

    /** Creates the settings. Must be called only if there are no problems. */
    QuorumConfig build() {
        final boolean allowsDownscale = isOn("allow_downscale");
        final int deviceVotes =
                Math.toIntExact(device.isSet("votes") ? device.number("votes") : Math.max(0, nodeList.votes() - 1));
        return new QuorumConfig(
                provider(),
                Math.toIntExact(expectedVotes()),
                quorum.integer("votes"),
                isTwoNode(),
                isWaitForAll(),
                !quorum.isSet("wait_for_all"),
                isOn("last_man_standing"),
                quorum.integer("last_man_standing_window"),
                tieBreaker(),
                allowsDownscale,
                allowsDownscale || isOn("expected_votes_tracking"),
                hasDevice()
                        ? Optional.of(new QuorumDeviceConfig(
                                device.text("model"),
                                Math.min(VOTES_MAX, deviceVotes),
                                device.integer("timeout"),
                                device.integer("sync_timeout")))
                        : Optional.empty(),
                isFenced);
    }
}
