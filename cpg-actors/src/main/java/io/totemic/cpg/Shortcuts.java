/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.cpg.core.ClosedGroups;
import io.totemic.protocol.Capability;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.message.GroupNote;
import io.totemic.totem.TrackerCommand;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.typed.ActorRef;

/** What members can do without a place in the order: send notes, and set fences for reads. Part of the cpg actor. */
final class Shortcuts {

    private final ClosedGroups groups;
    private final ActorRef<Cpg.Command> self;
    private final Map<GroupMember, BiConsumer<NodeId, byte[]>> listeners = new HashMap<>();
    private Cpg.WireShortcuts wires;

    Shortcuts(final ClosedGroups groups, final ActorRef<Cpg.Command> self) {
        this.groups = groups;
        this.self = self;
    }

    void on(final Cpg.Shortcut message) {
        if (message instanceof Cpg.SendNote send) {
            send(send.member(), send.content());
        } else if (message instanceof Cpg.NoteReceived received) {
            deliver(received.note());
        } else if (message instanceof Cpg.Fence request) {
            wires.tracker().tell(new TrackerCommand.Fence(fence -> self.tell(new Cpg.FencePassed(request, fence))));
        } else if (message instanceof Cpg.FencePassed passed) {
            passed.request()
                    .client()
                    .accept(passed.fence()
                            .filter(fence -> groups.isUpToDate(passed.request().member())));
        } else if (message instanceof Cpg.ListenToNotes listen
                && groups.localMembers().contains(listen.member())) {
            listeners.put(listen.member(), listen.listener());
        } else if (message instanceof Cpg.WireShortcuts wired) {
            wires = wired;
        }
    }

    void onLeft(final GroupMember member) {
        listeners.remove(member);
    }

    private void send(final GroupMember member, final byte[] content) {
        final GroupConfiguration ring = groups.configuration();
        if (ring != null && ring.capabilities().has(Capability.GROUP_NOTES)) {
            final GroupNote note = new GroupNote(member.node(), ring.ringId(), member.number(), content);
            ring.nodes().minus(member.node()).forEach(node -> wires.notes().accept(node, note));
        }
    }

    /** Notes count in no window, so a member whose window is full gets none. */
    private void deliver(final GroupNote note) {
        if (groups.configuration() == null || !groups.configuration().ringId().equals(note.ringId())) {
            return;
        }
        for (final GroupMember member : groups.receiversOf(note.sender(), note.member())) {
            if (listeners.containsKey(member) && groups.isUpToDate(member)) {
                listeners.get(member).accept(note.sender(), note.content());
            }
        }
    }
}
