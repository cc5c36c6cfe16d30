/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The offsets are those of the structures in Corosync's client libraries on a 64-bit host. */
class ClientMessagesTest {

    private static final NodeId NODE_1 = new NodeId(1);
    private static final NodeId NODE_2 = new NodeId(2);
    private static final RingId RING = new RingId(NODE_1, 0x2c);
    private static final NodeSet BOTH = NodeSet.of(NODE_1, NODE_2);

    @Test
    void shouldReadWhatIsToBeSet() {
        final ClientRequest set = new RequestWriter(CmapMessages.SET, 300)
                .s32(16, 11)
                .text(24, "totem.token")
                .u64(280, 4)
                .s32(288, 6)
                .s32(296, 1000)
                .read();

        assertThat(CmapMessages.key(set)).isEqualTo("totem.token");
        assertThat(CmapMessages.value(set)).isEqualTo(CmapValue.u32(1000));
    }

    /** Lengths that exceed the request, and types that do not exist. */
    @Test
    void shouldReadNoValueOutOfNonsense() {
        for (final long length : new long[] {-1, 5, Integer.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE}) {
            assertThat(CmapMessages.value(new RequestWriter(CmapMessages.SET, 300)
                            .u64(280, length)
                            .s32(288, 6)
                            .read()))
                    .isNull();
        }
        assertThat(CmapMessages.value(new RequestWriter(CmapMessages.SET, 300)
                        .u64(280, 4)
                        .s32(288, 13)
                        .read()))
                .isNull();
        assertThat(CmapMessages.key(
                        new RequestWriter(CmapMessages.GET, 288).s32(16, 0xFFFF).read()))
                .isNull();
    }

    @Test
    void shouldAnswerAValueAsLongAsTheClientTakes() {
        final UnsafeBuffer found = bytes(CmapMessages.found(CmapValue.string("lab"), 16));

        assertThat(found.capacity()).isEqualTo(56);
        assertThat(found.getInt(0)).isEqualTo(2);
        assertThat(found.getInt(8)).isEqualTo(56);
        assertThat(found.getInt(16)).isEqualTo(1);
        assertThat(found.getLong(24)).isEqualTo(4);
        assertThat(found.getByte(32)).isEqualTo((byte) 11);
        assertThat(found.getStringWithoutLengthAscii(40, 4)).isEqualTo("lab\0");
        assertThat(bytes(CmapMessages.found(CmapValue.string("lab"), 0)).getLong(24))
                .as("only asked for the length")
                .isEqualTo(4);
        assertThat(bytes(CmapMessages.found(CmapValue.string("lab"), 3)).getInt(16))
                .as("too little room")
                .isEqualTo(7);
    }

    @Test
    void shouldTellAChangeWithBothValues() {
        final UnsafeBuffer event =
                bytes(CmapMessages.changed(77, new CmapChange("key", CmapValue.u8(2), CmapValue.string("a"))));

        assertThat(event.getInt(0)).isEqualTo(9);
        assertThat(event.getLong(24)).isEqualTo(77);
        assertThat(event.getShort(32)).isEqualTo((short) 3);
        assertThat(event.getStringWithoutLengthAscii(40, 4)).isEqualTo("key\0");
        assertThat(event.getInt(296)).isEqualTo(CmapTracker.MODIFY);
        assertThat(event.getByte(304)).isEqualTo((byte) 2);
        assertThat(event.getByte(312)).isEqualTo((byte) 11);
        assertThat(event.getLong(320)).isEqualTo(1);
        assertThat(event.getLong(328)).isEqualTo(2);
        assertThat(event.getByte(336)).isEqualTo((byte) 2);
        assertThat(event.getStringWithoutLengthAscii(337, 2)).isEqualTo("a\0");
    }

    @Test
    void shouldTellQuorumInBothModels() {
        final UnsafeBuffer first = bytes(QuorumMessages.quorum(true, RING, BOTH));
        assertThat(first.getInt(0)).isEqualTo(3);
        assertThat(first.getInt(8)).isEqualTo(56);
        assertThat(first.getInt(24)).isEqualTo(1);
        assertThat(first.getLong(32)).isEqualTo(0x2c);
        assertThat(first.getInt(40)).isEqualTo(2);
        assertThat(first.getInt(48)).isEqualTo(2);

        final UnsafeBuffer second = bytes(QuorumMessages.quorumWithRing(false, RING, BOTH));
        assertThat(second.getInt(0)).isEqualTo(6);
        assertThat(second.getInt(24)).isZero();
        assertThat(second.getInt(32)).isEqualTo(1);
        assertThat(second.getLong(40)).isEqualTo(0x2c);
        assertThat(second.getInt(48)).isEqualTo(2);
        assertThat(second.getInt(56)).isEqualTo(2);

        final UnsafeBuffer members =
                bytes(QuorumMessages.members(RING, BOTH, NodeSet.of(NODE_2), NodeSet.of(new NodeId(3))));
        assertThat(members.getInt(0)).isEqualTo(7);
        assertThat(members.getInt(8)).isEqualTo(80);
        assertThat(List.of(members.getInt(40), members.getInt(48), members.getInt(56)))
                .containsExactly(2, 1, 1);
        assertThat(List.of(members.getInt(60), members.getInt(64), members.getInt(68), members.getInt(72)))
                .containsExactly(1, 2, 2, 3);
    }

    /** Programs recognise themselves by node and process. Members that left precede those that joined. */
    @Test
    void shouldTellWhoCameAndWentByProcess() {
        final GroupMember process = GroupMember.ofProcess(NODE_1, 4711, 3);
        final GroupMember inJvm = new GroupMember(NODE_1, 1);
        final GroupMember gone = GroupMember.ofProcess(NODE_2, 815, 0);
        final UnsafeBuffer event = bytes(CpgMessages.changed(
                "cib\0",
                List.of(inJvm, process),
                new TreeMap<>(Map.of(process, ChangeReason.JOIN)),
                new TreeMap<>(Map.of(gone, ChangeReason.NODEDOWN))));

        assertThat(event.getInt(0)).isEqualTo(4);
        assertThat(event.getInt(24)).as("the name counts its NUL").isEqualTo(4);
        assertThat(List.of(event.getInt(160), event.getInt(168), event.getInt(176)))
                .containsExactly(2, 1, 1);
        assertThat(event.getInt(192)).as("in the order of processes").isEqualTo(4711);
        assertThat(event.getInt(216)).isEqualTo(GroupMember.PROCESS_ID_MAX + 2);
        assertThat(List.of(event.getInt(232), event.getInt(240), event.getInt(248)))
                .containsExactly(2, 815, 3);
        assertThat(List.of(event.getInt(256), event.getInt(264), event.getInt(272)))
                .containsExactly(1, 4711, 1);
    }

    @Test
    void shouldTellThatAMessageWasDelivered() {
        final UnsafeBuffer event = bytes(CpgMessages.delivered("g", GroupMember.ofProcess(NODE_2, 815, 0), 1000));

        assertThat(event.capacity()).isEqualTo(184);
        assertThat(event.getInt(8)).as("with what follows").isEqualTo(1184);
        assertThat(List.of(event.getInt(160), event.getInt(168), event.getInt(176)))
                .containsExactly(1000, 2, 815);
    }

    @Test
    void shouldReadNamesOfGroupsAsTheyAreCounted() {
        assertThat(CpgMessages.group(join(4, "cib\0"))).isEqualTo("cib\0");
        assertThat(CpgMessages.group(join(3, "cib\0"))).isEqualTo("cib");
        assertThat(CpgMessages.group(join(0, ""))).isNull();
        assertThat(CpgMessages.group(join(129, "x"))).isNull();
        assertThat(CpgMessages.group(join(-1, "x"))).isNull();
    }

    private static ClientRequest join(final int length, final String name) {
        return new RequestWriter(CpgMessages.JOIN, 168)
                .s32(16, length)
                .text(24, name)
                .read();
    }

    @Test
    void shouldReadAMessageThatIsAllThere() {
        assertThat(CpgMessages.message(new RequestWriter(CpgMessages.MULTICAST, 43)
                        .s32(32, 3)
                        .text(40, "abc")
                        .read()))
                .isEqualTo("abc".getBytes(StandardCharsets.US_ASCII));
        assertThat(CpgMessages.message(
                        new RequestWriter(CpgMessages.MULTICAST, 43).s32(32, 4).read()))
                .isNull();
        assertThat(CpgMessages.message(
                        new RequestWriter(CpgMessages.MULTICAST, 43).s32(32, -1).read()))
                .isNull();
    }

    @Test
    void shouldTellHowANodeIsReached() {
        final UnsafeBuffer status = bytes(CfgMessages.nodeStatus(
                NODE_2, List.of(new CfgMessages.NodeLink(1, true, "10.0.0.1", "10.0.0.2", 1500))));

        assertThat(status.capacity()).isEqualTo(4200);
        assertThat(status.getInt(28)).isEqualTo(2);
        assertThat(status.getByte(32)).isEqualTo((byte) 1);
        assertThat(status.getByte(560)).as("link 1 is enabled").isEqualTo((byte) 1);
        assertThat(status.getInt(564)).isEqualTo(1500);
        assertThat(status.getStringWithoutLengthAscii(568, 9)).isEqualTo("10.0.0.1\0");
        assertThat(status.getStringWithoutLengthAscii(824, 9)).isEqualTo("10.0.0.2\0");
    }

    @Test
    void shouldReadWhyANodeIsToEnd() {
        final ClientRequest kill = new RequestWriter(CfgMessages.KILL_NODE, 288)
                .s32(16, 3)
                .s32(24, 8)
                .text(26, "Killed\0x")
                .read();

        assertThat(CfgMessages.reason(kill)).isEqualTo("Killed");
        assertThat(KillNode.decode(new KillNode(new NodeId(3), "Killed").encode()))
                .isEqualTo(new KillNode(new NodeId(3), "Killed"));
        assertThat(KillNode.decode(new byte[] {2, 3, 0, 0, 0})).isNull();
        assertThat(KillNode.decode(new byte[] {1, 0, 0, 0, 0})).isNull();
        assertThat(KillNode.decode(new byte[4])).isNull();
    }

    @Test
    void shouldShakeHands() {
        final UnsafeBuffer accepted = new UnsafeBuffer(Handshake.accepted("/a", "/b", "/c"));
        assertThat(accepted.capacity()).isEqualTo(12_328);
        assertThat(accepted.getInt(0)).isEqualTo(-1);
        assertThat(accepted.getInt(24)).as("shared memory").isEqualTo(1);
        assertThat(accepted.getInt(28)).isGreaterThanOrEqualTo(1_048_576);
        for (final int page : new int[] {4096, 16_384, 65_536}) {
            assertThat((accepted.getInt(28) + 13 + page - 1) / page * page)
                    .as("the ring as libqb maps it with pages of %d", page)
                    .isEqualTo(Handshake.RING_BYTES);
        }
        assertThat(accepted.getStringWithoutLengthAscii(8232, 3)).isEqualTo("/c\0");
        assertThat(new UnsafeBuffer(Handshake.refused(11)).getInt(16)).isEqualTo(-11);

        final UnsafeBuffer request = new UnsafeBuffer(new byte[Handshake.REQUEST_BYTES]);
        request.putInt(0, -1);
        request.putInt(16, 1_048_576);
        assertThat(Handshake.wantedBytes(request.byteArray())).isEqualTo(1_048_576);
        request.putInt(16, Integer.MAX_VALUE);
        assertThat(Handshake.wantedBytes(request.byteArray())).isZero();
    }

    private static UnsafeBuffer bytes(final ClientMessage message) {
        return new UnsafeBuffer(message.toBytes());
    }
}
