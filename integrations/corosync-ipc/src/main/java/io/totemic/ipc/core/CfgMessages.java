/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Requests, responses and events of the service cfg. */
public final class CfgMessages {

    public static final int RING_STATUS = 0;
    public static final int RING_REENABLE = 1;
    public static final int KILL_NODE = 2;
    public static final int TRY_SHUTDOWN = 3;
    public static final int REPLY_TO_SHUTDOWN = 4;
    public static final int NODE_ADDRESSES = 5;
    public static final int LOCAL_NODE = 6;
    public static final int RELOAD = 7;
    public static final int REOPEN_LOGS = 8;
    public static final int NODE_STATUS = 9;
    public static final int TRACK = 10;
    public static final int UNTRACK = 11;

    /** The only supported version of a node's status. */
    public static final int STATUS_VERSION = 1;

    private static final int[] REQUEST_BYTES = {16, 16, 288, 20, 20, 20, 16, 16, 16, 28, 17, 16};

    /** Ids of the responses, by id of the request. */
    private static final int[] RESPONSES = {0, 1, 8, 9, 13, 11, 12, 14, 15, 16, 2, 3};

    private static final int SHUTDOWN_ASKED = 10;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int ADDRESS_BYTES = 16;
    private static final int INTERFACES = 16;
    private static final int NAME_BYTES = 128;
    private static final int STATE_BYTES = 512;
    private static final int LINK_BYTES = 520;
    private static final int LINK_ADDRESS_BYTES = 256;

    private CfgMessages() {}

    /** Minimum length of a request; 0 if there is no such request. */
    public static int requestBytes(final int id) {
        return id >= 0 && id < REQUEST_BYTES.length ? REQUEST_BYTES[id] : 0;
    }

    /** The reason in {@link #KILL_NODE}: a length u16, then the text. */
    public static String reason(final ClientRequest request) {
        final String reason = request.text(26, request.s32(24) & 0xFFFF, 256);
        return reason == null ? "" : reason.replaceAll("[^ -~].*", "");
    }

    /** A response without fields. */
    public static ClientMessage done(final int request, final ClientError error) {
        return ClientMessage.response(RESPONSES[request], error);
    }

    /** The id of this node. */
    public static ClientMessage localNode(final NodeId self) {
        return ClientMessage.response(RESPONSES[LOCAL_NODE], 32, ClientError.OK).s32(24, self.value());
    }

    /**
     * A link to a node, from the address {@code source} to {@code target}, for datagrams of at most {@code mtuBytes}.
     */
    public record NodeLink(int number, boolean isConnected, String source, String target, int mtuBytes) {}

    /** A link of this node, with one character for the state of each node, in ascending order. */
    public record OwnLink(int number, String address, String states) {}

    /**
     * The addresses of a node, of 4 or 16 bytes. The response has one family, so only those like the first are in it.
     */
    public static ClientMessage addresses(final List<byte[]> all) {
        final int bytes = all.get(0).length;
        final List<byte[]> alike =
                all.stream().filter(address -> address.length == bytes).toList();
        final ClientMessage response = ClientMessage.response(
                        RESPONSES[NODE_ADDRESSES], 32 + alike.size() * ADDRESS_BYTES, ClientError.OK)
                .s32(24, bytes == ADDRESS_BYTES ? AF_INET6 : AF_INET)
                .s32(28, alike.size());
        for (int i = 0; i < alike.size(); i++) {
            response.bytes(32 + i * ADDRESS_BYTES, alike.get(i));
        }
        return response;
    }

    /** The status of this node's links. */
    public static ClientMessage ringStatus(final List<OwnLink> links) {
        final ClientMessage response = ClientMessage.response(
                        RESPONSES[RING_STATUS], 32 + INTERFACES * (NAME_BYTES + STATE_BYTES), ClientError.OK)
                .s32(24, links.size());
        for (int i = 0; i < links.size(); i++) {
            final OwnLink link = links.get(i);
            response.text(32 + i * NAME_BYTES, NAME_BYTES, ascii(link.number() + " " + link.address()))
                    .text(32 + INTERFACES * NAME_BYTES + i * STATE_BYTES, STATE_BYTES, ascii(link.states()));
        }
        return response;
    }

    /** How {@code node} is reached. */
    public static ClientMessage nodeStatus(final NodeId node, final List<NodeLink> links) {
        final ClientMessage response = ClientMessage.response(RESPONSES[NODE_STATUS], 4200, ClientError.OK)
                .s32(24, STATUS_VERSION)
                .s32(28, node.value())
                .u8(32, links.stream().anyMatch(NodeLink::isConnected) ? 1 : 0);
        for (final NodeLink link : links) {
            final int at = 24 + 16 + link.number() * LINK_BYTES;
            response.u8(at, 1)
                    .u8(at + 1, link.isConnected() ? 1 : 0)
                    .s32(at + 4, link.mtuBytes())
                    .text(at + 8, LINK_ADDRESS_BYTES, ascii(link.source()))
                    .text(at + 8 + LINK_ADDRESS_BYTES, LINK_ADDRESS_BYTES, ascii(link.target()));
        }
        return response;
    }

    /** The response if the node or the version of the status is unknown. */
    public static ClientMessage noNodeStatus(final ClientError error) {
        return ClientMessage.response(RESPONSES[NODE_STATUS], 32, error).s32(24, STATUS_VERSION);
    }

    /** The event that the shutdown of this node was requested, or that the time to vote on it has expired. */
    public static ClientMessage shutdownAsked(final int kind, final boolean isOver) {
        return ClientMessage.response(SHUTDOWN_ASKED, 32, isOver ? ClientError.TIMEOUT : ClientError.OK)
                .s32(24, kind);
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
