/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.quorum.VoteQuorum;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** Translates the calls of {@code corosync-qdevice} and their results. Source: votequorum_qdevice_poll(3). */
final class DeviceCalls {

    private static final int REGISTER = 5;
    private static final int UNREGISTER = 6;
    private static final int UPDATE = 7;
    private static final int POLL = 8;
    private static final int NAME_BYTES = 255;

    private DeviceCalls() {}

    /** The command for a request; empty for a poll with an id that no ring can have. */
    static Optional<VoteQuorum.DeviceCommand> commandOf(
            final ClientRequest request, final ActorRef<VoteQuorum.DeviceAnswer> replyTo) {
        final String name = nameAt(request, 16);
        if (request.id() == POLL && request.s32(280) == 0) {
            return Optional.empty();
        }
        return Optional.of(
                switch (request.id()) {
                    case REGISTER -> new VoteQuorum.RegisterDevice(name, replyTo);
                    case UNREGISTER -> new VoteQuorum.UnregisterDevice(name, replyTo);
                    case UPDATE -> new VoteQuorum.RenameDevice(name, nameAt(request, 271), replyTo);
                    case POLL ->
                        new VoteQuorum.PollDevice(
                                name,
                                request.s32(272) != 0,
                                new RingId(new NodeId(request.s32(280)), request.u64(288)),
                                replyTo);
                    default -> new VoteQuorum.DeviceMasterWins(name, request.s32(272) != 0, replyTo);
                });
    }

    static ClientError errorOf(final VoteQuorum.DeviceAnswer answer) {
        return answer.cause()
                .map(cause -> switch (cause) {
                    case NOT_CONFIGURED -> ClientError.ACCESS;
                    case ALREADY_REGISTERED -> ClientError.EXIST;
                    case NOT_REGISTERED -> ClientError.NOT_EXIST;
                    case WRONG_NAME -> ClientError.INVALID_PARAM;
                    case WRONG_RING -> ClientError.MESSAGE_ERROR;
                })
                .orElse(ClientError.OK);
    }

    private static String nameAt(final ClientRequest request, final int at) {
        int length = 0;
        while (length < NAME_BYTES - 1 && request.u8(at + length) != 0) {
            length++;
        }
        return request.text(at, length, NAME_BYTES);
    }
}
