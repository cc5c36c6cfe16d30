/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.journal.JournalProbe;
import io.totemic.journal.NodeJournal;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumExplanation.Rule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumNewsTest {

    private static final NodeId NODE_1 = new NodeId(1);
    private static final NodeId NODE_2 = new NodeId(2);
    private static final NodeId NODE_3 = new NodeId(3);

    private final QuorumNews news = new QuorumNews();

    /** As in Corosync, the previous ring remains valid until there is a decision on the next one. */
    @Test
    void shouldKeepTheLastDecisionWhileARingIsFormed() {
        assertThat(news.take(status(4, Rule.NOTHING_COUNTED, 0, NODE_1).pending()))
                .isFalse();
        assertThat(news.isEmpty()).isTrue();

        assertThat(news.take(status(4, Rule.MAJORITY, 3, NODE_1, NODE_2))).isTrue();
        assertThat(news.take(status(4, Rule.MAJORITY, 3, NODE_1, NODE_2).pending()))
                .isFalse();

        assertThat(news.isQuorate()).isTrue();
        assertThat(news.status().members()).isEqualTo(NodeSet.of(NODE_1, NODE_2));
    }

    @Test
    void shouldTellWhoCameAndWent() {
        news.take(status(4, Rule.MAJORITY, 3, NODE_1, NODE_2));
        assertThat(news.joined().isEmpty()).as("nobody came before the first").isTrue();

        news.take(status(8, Rule.MAJORITY, 3, NODE_1, NODE_3));

        assertThat(news.isNewRing()).isTrue();
        assertThat(news.joined()).isEqualTo(NodeSet.of(NODE_3));
        assertThat(news.left()).isEqualTo(NodeSet.of(NODE_2));
    }

    @Test
    void shouldTellWhatHasChangedOnARing() {
        news.take(status(4, Rule.MAJORITY, 3, NODE_1, NODE_2));
        news.take(status(4, Rule.MAJORITY, 3, NODE_1, NODE_2));
        assertThat(news.isChanged()).isFalse();
        assertThat(news.isExpectationChanged()).isFalse();

        news.take(status(4, Rule.BELOW_QUORUM, 5, NODE_1, NODE_2));

        assertThat(news.isNewRing()).isFalse();
        assertThat(news.isChanged()).isTrue();
        assertThat(news.isExpectationChanged()).isTrue();
        assertThat(news.isCounted()).isTrue();
    }

    @Test
    void shouldKnowThatThereIsNoProvider() {
        news.take(status(4, Rule.NO_PROVIDER, 0, NODE_1));

        assertThat(news.isCounted()).isFalse();
        assertThat(news.isQuorate()).isTrue();
    }

    private static QuorumStatus status(
            final long seq, final Rule rule, final int expectedVotes, final NodeId... members) {
        final QuorumExplanation explanation =
                new QuorumExplanation(rule, NODE_1, expectedVotes, members.length, 2, 0, new TreeMap<>(), null);
        return new QuorumStatus(
                explanation.verdict(), new RingId(NODE_1, seq), NodeSet.of(members), explanation, List.of(), Set.of());
    }

    @Test
    void shouldListANodeThatWasAwayBetweenTwoDecisionsAsLeftAndJoined() {
        final NodeJournal journal = new NodeJournal();
        final JournalProbe probe = new JournalProbe(journal, NodeId.of(1));
        final NodeSet all = NodeSet.of(NODE_1, NODE_2, NODE_3);
        probe.configurationDelivered(new RegularConfiguration(new RingId(NODE_1, 4), all, all, Level.CURRENT));
        probe.configurationDelivered(
                new RegularConfiguration(new RingId(NODE_1, 8), all, NodeSet.of(NODE_2), Level.CURRENT));
        probe.configurationDelivered(
                new RegularConfiguration(new RingId(NODE_1, 12), all, NodeSet.EMPTY, Level.CURRENT));
        probe.configurationDelivered(
                new RegularConfiguration(new RingId(NODE_1, 16), all, NodeSet.of(NODE_3), Level.CURRENT));
        final QuorumNews late = new QuorumNews(journal.joins()::on);

        late.take(status(4, Rule.MAJORITY, 3, NODE_1, NODE_2, NODE_3));
        late.take(status(12, Rule.MAJORITY, 3, NODE_1, NODE_2, NODE_3));

        assertThat(late.left()).isEqualTo(NodeSet.of(NODE_2));
        assertThat(late.joined()).isEqualTo(NodeSet.of(NODE_2));
        late.take(status(12, Rule.MAJORITY, 4, NODE_1, NODE_2, NODE_3));
        assertThat(late.joined()).isEmpty();
    }
}
