/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;
import io.totemic.protocol.TransitionalConfiguration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Three nodes, and the order in which their messages are delivered. */
class ReloadAgreementTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeSet ALL = NodeSet.of(ONE, TWO, THREE);
    private static final long TIMEOUT_NS = 1_000;

    private record Said(NodeId sender, byte[] body) {}

    private final Map<NodeId, Node> nodes = new TreeMap<>();
    private final Deque<Said> order = new ArrayDeque<>();
    private long ringSeq;

    ReloadAgreementTest() {
        for (final NodeId node : ALL) {
            nodes.put(node, new Node(node));
        }
    }

    /** A core and its effects. It reads its file only when the test says so. */
    private final class Node implements ReloadEffect.Handler {
        private final NodeId self;
        private final ReloadAgreement core;
        private final Effects<ReloadEffect> effects = new Effects<>();
        private final List<ReloadId> toRead = new ArrayList<>();
        private final List<String> proposals = new ArrayList<>();
        private final List<String> done = new ArrayList<>();
        private final List<ReloadResult> answers = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();
        private final List<String> lines = new ArrayList<>();
        private byte[] contribution;

        private Node(final NodeId self) {
            this.self = self;
            core = new ReloadAgreement(self, ALL, TIMEOUT_NS);
        }

        private void apply() {
            effects.drainTo(effect -> effect.applyTo(this));
        }

        private void read(final String refusal) {
            final ReloadId reload = toRead.remove(0);
            core.onRead(
                    reload,
                    refusal.isEmpty() ? new Reading.Ready(() -> done.add("file"), "") : new Reading.Refused(refusal),
                    effects);
            apply();
        }

        private void readShared(final String shared) {
            core.onRead(toRead.remove(0), new Reading.Ready(() -> done.add("file"), shared), effects);
            apply();
        }

        private void propose(final String proposal) {
            core.onWanted(1, proposal, effects);
            apply();
        }

        private void want(final int ticket) {
            core.onWanted(ticket, "", effects);
            apply();
        }

        @Override
        public void contribute(final ReloadEffect.Contribute effect) {
            contribution = effect.contribution();
        }

        @Override
        public void submit(final ReloadEffect.Submit effect) {
            final boolean isReport = ReloadCodec.decode(effect.message()) instanceof ReloadMessage.Report;
            assertThat(effect.guarantee()).isEqualTo(isReport ? Guarantee.SAFE : Guarantee.AGREED);
            order.add(new Said(self, effect.message()));
        }

        @Override
        public void read(final ReloadEffect.Read effect) {
            toRead.add(effect.reload());
            proposals.add(effect.proposal());
        }

        @Override
        public void apply(final ReloadEffect.Apply effect) {
            effect.file().apply().run();
            done.add("with " + effect.together());
        }

        @Override
        public void answer(final ReloadEffect.Answer effect) {
            answers.add(effect.result());
        }

        @Override
        public void log(final ReloadEffect.Log effect) {
            lines.add(effect.sentence());
            if (effect.isWarning()) {
                warnings.add(effect.sentence());
            }
        }
    }

    private void form(final NodeId... together) {
        final NodeSet members = NodeSet.of(together);
        ringSeq += 4;
        final RingId ringId = new RingId(members.lowest(), ringSeq);
        for (final NodeId member : members) {
            final Node node = nodes.get(member);
            node.core.onSuspended();
            node.core.onRegular(new RegularConfiguration(ringId, members, members, Level.CURRENT), node.effects);
            node.apply();
        }
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        members.forEach(member -> contributions.put(member, nodes.get(member).contribution));
        for (final NodeId member : members) {
            nodes.get(member).core.onSynchronised(contributions, nodes.get(member).effects);
            nodes.get(member).apply();
        }
    }

    /** The ring has ended, and these of its members stay together. */
    private void part(final NodeId... together) {
        final NodeSet members = NodeSet.of(together);
        for (final NodeId member : members) {
            nodes.get(member).core.onSuspended();
            nodes.get(member)
                    .core
                    .onTransitional(new TransitionalConfiguration(
                            new RingId(members.lowest(), ringSeq + 4),
                            new RingId(ONE, ringSeq),
                            members,
                            ALL.minus(members)));
        }
    }

    /** Delivers everything that was sent to these nodes, in order. */
    private void deliver(final NodeId... receivers) {
        while (!order.isEmpty()) {
            final Said said = order.remove();
            for (final NodeId receiver : receivers) {
                final Node node = nodes.get(receiver);
                node.core.onMessage(said.sender, said.body, 0, node.effects);
                node.apply();
            }
        }
    }

    private void deliver() {
        deliver(ONE, TWO, THREE);
    }

    private Node node(final NodeId node) {
        return nodes.get(node);
    }

    @Test
    void shouldChangeAllFilesWhereTheLastReportIsDelivered() {
        form(ONE, TWO, THREE);

        node(TWO).want(7);
        deliver();
        node(ONE).read("");
        node(TWO).read("");
        deliver();
        assertThat(nodes.values()).allSatisfy(each -> assertThat(each.done).isEmpty());
        node(THREE).read("");
        deliver();

        assertThat(nodes.values()).allSatisfy(each -> assertThat(each.done).containsExactly("file", "with " + ALL));
        assertThat(node(TWO).answers).containsExactly(new ReloadResult.Made(NodeSet.EMPTY));
        assertThat(node(ONE).answers).isEmpty();
    }

    @Test
    void shouldChangeNothingWhenFilesDifferInWhatTheyMustShare() {
        form(ONE, TWO, THREE);

        node(ONE).want(1);
        deliver();
        node(ONE).readShared("totem.hold: 180\ntotem.token: 1000");
        node(TWO).readShared("totem.hold: 180\ntotem.token: 1000");
        node(THREE).readShared("totem.hold: 180\ntotem.token: 2000");
        deliver();

        assertThat(nodes.values()).allSatisfy(each -> assertThat(each.done).isEmpty());
        assertThat(node(ONE).answers)
                .containsExactly(new ReloadResult.Refused(List.of(
                        "node 3: its file has 'totem.token: 2000', that of node 1 does not",
                        "node 1: its file has 'totem.token: 1000', that of node 3 does not")));
    }

    @Test
    void shouldChangeNothingWhenOneMemberRefuses() {
        form(ONE, TWO, THREE);

        node(ONE).want(1);
        deliver();
        node(ONE).read("");
        node(TWO).read("c.conf:3: totem.token is -1\nc.conf:4: totem.hold is -1");
        node(THREE).read("");
        deliver();

        assertThat(nodes.values()).allSatisfy(each -> {
            assertThat(each.done).isEmpty();
            assertThat(each.warnings)
                    .contains("Config not reloaded: node 2: c.conf:3: totem.token is -1")
                    .hasSize(2);
        });
        assertThat(node(ONE).answers)
                .containsExactly(new ReloadResult.Refused(
                        List.of("node 2: c.conf:3: totem.token is -1", "node 2: c.conf:4: totem.hold is -1")));
    }

    /** Nodes that change to what one of them proposes have no file from which a node that was away could learn it. */
    @Test
    void shouldProposeAgainToANodeThatHasMissedAProposal() {
        form(ONE, TWO);
        node(TWO).propose("votes");
        deliver(ONE, TWO);
        node(ONE).read("");
        node(TWO).read("");
        deliver(ONE, TWO);
        assertThat(node(ONE).proposals).containsExactly("votes");

        form(ONE, TWO, THREE);
        node(THREE).core.onRead(node(THREE).toRead.remove(0), new Reading.NoFile(), node(THREE).effects);
        node(THREE).apply();
        assertThat(order).hasSize(1);
        deliver();
        nodes.values().forEach(each -> each.read(""));
        deliver();

        assertThat(node(THREE).proposals).containsExactly("", "votes");
        assertThat(node(THREE).done).containsExactly("file", "with " + ALL);
        assertThat(node(THREE).warnings).isEmpty();
        form(ONE, TWO, THREE);
        assertThat(order).isEmpty();

        node(THREE).core.onChangedAlone();
        form(ONE, TWO, THREE);
        assertThat(order).hasSize(1);
    }

    @Test
    void shouldRefuseToReloadFilesWhereANodeHasNone() {
        form(ONE);
        node(ONE).want(1);
        deliver(ONE);
        node(ONE).core.onRead(node(ONE).toRead.remove(0), new Reading.NoFile(), node(ONE).effects);
        node(ONE).apply();
        deliver(ONE);

        assertThat(node(ONE).answers)
                .containsExactly(new ReloadResult.Refused(
                        List.of("node 1: this node has no configuration file that it could reload")));
    }

    @Test
    void shouldMakeOneReloadAtATime() {
        form(ONE, TWO, THREE);

        node(ONE).want(1);
        node(TWO).want(2);
        deliver();

        assertThat(node(TWO).answers)
                .containsExactly(new ReloadResult.TryAgain("a reload that node 1 requested is under way"));
        assertThat(nodes.values()).allSatisfy(each -> assertThat(each.toRead).hasSize(1));
    }

    @Test
    void shouldEndWithTheRing() {
        form(ONE, TWO, THREE);
        node(ONE).want(1);
        deliver();
        node(ONE).read("");
        deliver();

        form(ONE, TWO);
        node(TWO).read("");
        deliver(ONE, TWO);

        assertThat(node(ONE).answers)
                .containsExactly(
                        new ReloadResult.TryAgain("the membership changed before all nodes had read their files"));
        assertThat(node(ONE).done).isEmpty();
        node(TWO).want(2);
        deliver(ONE, TWO);
        node(ONE).read("");
        node(TWO).read("");
        deliver(ONE, TWO);
        assertThat(node(TWO).answers).containsExactly(new ReloadResult.Made(NodeSet.of(THREE)));
    }

    @Test
    void shouldDecideAlikeWhereNodesStayTogetherAndMakeUpForItLater() {
        form(ONE, TWO, THREE);
        node(ONE).want(1);
        deliver();
        nodes.values().forEach(each -> each.read(""));

        part(ONE, TWO);
        deliver(ONE, TWO);
        assertThat(node(ONE).done).containsExactly("file", "with " + NodeSet.of(ONE, TWO));
        assertThat(node(TWO).done).isEqualTo(node(ONE).done);
        assertThat(node(ONE).answers).containsExactly(new ReloadResult.Made(NodeSet.of(THREE)));
        form(ONE, TWO);
        form(THREE);
        assertThat(node(THREE).done).isEmpty();

        form(ONE, TWO, THREE);
        node(THREE).read("");
        assertThat(node(THREE).done).containsExactly("file", "with " + NodeSet.of(THREE));
        assertThat(node(ONE).toRead).isEmpty();
        form(ONE, TWO, THREE);
        assertThat(nodes.values()).allSatisfy(each -> assertThat(each.toRead).isEmpty());
    }

    /** A node whose file is read between its contribution and the synchronisation has contributed an older reload. */
    @Test
    void shouldMakeUpForAReloadOnlyWhereTheOthersLearnOfIt() {
        form(ONE, TWO);
        node(ONE).want(1);
        deliver(ONE, TWO);
        node(ONE).read("");
        node(TWO).read("");
        deliver(ONE, TWO);
        form(ONE, TWO, THREE);

        node(THREE)
                .core
                .onRegular(
                        new RegularConfiguration(new RingId(THREE, 99), ALL, ALL, Level.CURRENT), node(THREE).effects);
        node(THREE).read("");

        assertThat(node(THREE).done).isEmpty();
        form(ONE, TWO, THREE);
        node(THREE).read("");
        assertThat(node(THREE).done).containsExactly("file", "with " + NodeSet.of(THREE));
    }

    @Test
    void shouldKeepTheOldFileWhenTheMissedOneIsWrong() {
        form(ONE, TWO);
        node(ONE).want(1);
        deliver(ONE, TWO);
        node(ONE).read("");
        node(TWO).read("");
        deliver(ONE, TWO);

        form(ONE, TWO, THREE);
        node(THREE).read("c.conf:3: wrong");

        assertThat(node(THREE).done).isEmpty();
        assertThat(node(THREE).warnings)
                .containsExactly("The other nodes have reloaded their files, but this node cannot: c.conf:3: wrong");
    }

    @Test
    void shouldGiveUpWhenAMemberDoesNotReport() {
        form(ONE, TWO, THREE);
        node(ONE).want(1);
        deliver();
        node(ONE).read("");
        node(TWO).read("");
        deliver();
        assertThat(node(TWO).core.deadlineNs()).isEqualTo(Deadlines.NONE);
        assertThat(node(ONE).core.deadlineNs()).isEqualTo(TIMEOUT_NS);

        node(ONE).core.onTime(TIMEOUT_NS, node(ONE).effects);
        node(ONE).apply();
        deliver();
        node(THREE).read("");
        deliver();

        assertThat(node(ONE).answers)
                .containsExactly(new ReloadResult.TryAgain(
                        "nodes 3 have not read their files in time; check their disks, or stop them"));
        assertThat(nodes.values()).allSatisfy(each -> assertThat(each.done).isEmpty());
        assertThat(node(ONE).core.deadlineNs()).isEqualTo(Deadlines.NONE);
    }

    @Test
    void shouldRefuseFilesWhoseLinksDiffer() {
        form(ONE, TWO);
        node(ONE).want(1);
        deliver();
        node(ONE).readShared("link.1.mcastport: 5406\ntotem.token: 1000");
        node(TWO).readShared("totem.token: 1000");
        deliver();

        assertThat(node(ONE).answers).hasExactlyElementsOfTypes(ReloadResult.Refused.class);
    }

    @Test
    void shouldRefuseWhatWaitedUntilAnotherRing() {
        form(ONE, TWO, THREE);
        node(ONE).want(1);
        part(ONE, TWO, THREE);

        deliver();

        assertThat(node(ONE).answers).containsExactly(new ReloadResult.TryAgain("a configuration is being formed"));
        assertThat(node(TWO).toRead).isEmpty();
    }

    @Test
    void shouldCutAReasonThatIsTooLong() {
        form(ONE);
        node(ONE).want(1);
        deliver(ONE);

        node(ONE).read("x".repeat(ReloadAgreement.REASON_MAX_CHARS + 1));
        deliver(ONE);

        final ReloadResult.Refused refused =
                (ReloadResult.Refused) node(ONE).answers.get(0);
        assertThat(refused.reasons().get(0))
                .endsWith("xxx...")
                .hasSize("node 1: ".length() + ReloadAgreement.REASON_MAX_CHARS);
    }

    @Test
    void shouldDropAndCountWhatItCannotRead() {
        form(ONE);

        node(ONE).core.onMessage(TWO, new byte[] {9}, 0, node(ONE).effects);
        node(ONE).core.onMessage(TWO, new byte[0], 0, node(ONE).effects);

        assertThat(node(ONE).core.droppedMessages()).isEqualTo(2);
    }

    @Test
    void shouldSayThatItHasMadeUpForAReloadOnlyIfItsFileHasChanged() {
        form(ONE);
        node(ONE).want(1);
        deliver(ONE);
        node(ONE).read("");
        deliver(ONE);

        form(ONE, TWO, THREE);
        node(TWO).read("");
        final Node added = node(THREE);
        added.core.onRead(added.toRead.removeFirst(), new Reading.Ready(() -> {}, "", false), added.effects);
        added.apply();

        assertThat(node(ONE).lines).endsWith("Config reloaded by nodes " + NodeSet.of(ONE));
        assertThat(node(TWO).lines).containsExactly("Config reloaded by nodes " + NodeSet.of(TWO));
        assertThat(added.lines).isEmpty();
        assertThat(added.done).containsExactly("with " + NodeSet.of(THREE));
    }
}
