/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.members;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.config.NodeConfig;
import io.totemic.members.Members.View;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages that the actor of the members receives from its own parts and from its node. */
sealed interface MembersSignal extends Members.Command {

    record Call(PendingCalls.Call<View> call) implements MembersSignal {}

    record Withdraw(PendingCalls.Call<View> call) implements MembersSignal {}

    record Attach(PendingCalls calls) implements MembersSignal {}

    record Close() implements MembersSignal {}

    record Ended(ServiceEnd reason) implements MembersSignal {}

    record Receipt(ActorIdentity receipt) implements MembersSignal {}

    record Started(NodeConfig self) implements MembersSignal {}

    record Joined(Group<Introduction> group) implements MembersSignal {}

    record EventReceived(GroupEvent<Introduction> event) implements MembersSignal {}

    record Introduce() implements MembersSignal {}

    record SubscriberEnded(ActorRef<View> subscriber) implements MembersSignal {}
}
