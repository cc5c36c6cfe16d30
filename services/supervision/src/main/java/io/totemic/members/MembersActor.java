/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.members;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.TotemicNode;
import io.totemic.calls.Callbacks;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.Receipts;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.Subscribers;
import io.totemic.config.NodeConfig;
import io.totemic.members.Members.Command;
import io.totemic.members.Members.Describe;
import io.totemic.members.Members.GetView;
import io.totemic.members.Members.Member;
import io.totemic.members.Members.Subscribe;
import io.totemic.members.Members.View;
import io.totemic.members.MembersSignal.Attach;
import io.totemic.members.MembersSignal.Call;
import io.totemic.members.MembersSignal.Close;
import io.totemic.members.MembersSignal.Ended;
import io.totemic.members.MembersSignal.EventReceived;
import io.totemic.members.MembersSignal.Introduce;
import io.totemic.members.MembersSignal.Joined;
import io.totemic.members.MembersSignal.Receipt;
import io.totemic.members.MembersSignal.Started;
import io.totemic.members.MembersSignal.SubscriberEnded;
import io.totemic.members.MembersSignal.Withdraw;
import io.totemic.members.core.Introductions;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.SendResult;
import io.totemic.spi.NodeServices;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Introduces its node to the others, and makes views of what all have said. */
final class MembersActor extends AbstractBehavior<Command> {

    private final NodeUsers.User user;
    private final Receipts receipts;
    private final List<PendingCalls> handles = new ArrayList<>();
    private final Introductions<Introduction> introductions = new Introductions<>();
    private final Subscribers<View, View> subscribers;
    private final Set<ActorRef<View>> asking = new LinkedHashSet<>();
    private final Set<PendingCalls.Call<View>> calling = new LinkedHashSet<>();
    private Optional<ServiceEnd> ended = Optional.empty();
    private SortedMap<String, String> attributes;
    private NodeConfig self;
    private Group<Introduction> group;
    private GroupConfiguration configuration;
    private long incarnation;
    private boolean isRegular;
    private View latest;

    MembersActor(final ActorContext<Command> context, final TotemicNode node, final Map<String, String> attributes) {
        super(context);
        this.attributes = new TreeMap<>(attributes);
        receipts = new Receipts(context, Receipt::new);
        subscribers = Subscribers.ofStates(receipts);
        final ActorRef<Command> own = context.getSelf();
        user = NodeServices.of(node).users().onEnd(() -> own.tell(new Ended(ServiceEnd.NODE_ENDED)));
        context.pipeToSelf(node.view(), (view, failure) -> {
            if (failure != null) {
                return new Ended(ServiceEnd.Kind.FAILED.because("the node has not started: " + failure.getMessage()));
            }
            return new Started(view.self());
        });
        context.pipeToSelf(
                node.join(
                        Members.GROUP,
                        Introduction.class,
                        context.messageAdapter(GroupEvent.classOf(), EventReceived::new)),
                (joined, failure) -> {
                    if (failure != null) {
                        return new Ended(ServiceEnd.Kind.FAILED.because(
                                "cannot join group " + Members.GROUP + ": " + failure.getMessage()));
                    }
                    return new Joined(joined);
                });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Started.class, started -> {
                    self = started.self();
                    return introduce();
                })
                .onMessage(Joined.class, joined -> {
                    group = joined.group();
                    return introduce();
                })
                .onMessage(EventReceived.class, received -> onEvent(received.event()))
                .onMessage(Introduce.class, again -> introduce())
                .onMessage(Describe.class, described -> {
                    attributes = new TreeMap<>(described.attributes());
                    return introduce();
                })
                .onMessage(GetView.class, get -> {
                    asking.add(get.replyTo());
                    return answer();
                })
                .onMessage(Call.class, call -> {
                    calling.add(call.call());
                    return answer();
                })
                .onMessage(Withdraw.class, withdrawn -> {
                    calling.remove(withdrawn.call());
                    withdrawn.call().answer(() -> null);
                    return this;
                })
                .onMessage(Attach.class, attach -> {
                    handles.add(attach.calls());
                    attach.calls().callBackOn(Callbacks.of(getContext().getSystem()));
                    return ended.map(this::end).orElse(this);
                })
                .onMessage(Receipt.class, receipt -> {
                    receipts.on(receipt.receipt());
                    return this;
                })
                .onMessage(Ended.class, over -> end(over.reason()))
                .onMessage(Close.class, close -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> {
                    subscribers.flush();
                    return end(Members.STOPPED);
                })
                .onSignal(PreRestart.class, signal -> onRestart())
                .onMessage(Subscribe.class, subscribe -> {
                    getContext().watchWith(subscribe.subscriber(), new SubscriberEnded(subscribe.subscriber()));
                    subscribers.add(subscribe.subscriber());

                    return this;
                })
                .onMessage(SubscriberEnded.class, gone -> {
                    subscribers.remove(gone.subscriber());
                    return this;
                })
                .build();
    }

    /** The next incarnation takes over all users. It joins as a new member, so that the others introduce themselves. */
    private Behavior<Command> onRestart() {
        final ActorRef<Command> next = getContext().getSelf();
        next.tell(new Describe(attributes));
        handles.forEach(calls -> next.tell(new Attach(calls)));
        subscribers.actors().forEach(subscriber -> next.tell(new Subscribe(subscriber)));
        asking.forEach(actor -> next.tell(new GetView(actor)));
        calling.forEach(call -> next.tell(new Call(call)));
        Optional.ofNullable(group).ifPresent(Group::leave);
        user.close();
        return this;
    }

    private Behavior<Command> answer() {
        final View view = latest;
        if (view != null) {
            asking.forEach(actor -> actor.tell(view));
            asking.clear();
            calling.forEach(call -> call.answer(() -> view));
            calling.clear();
        }
        return this;
    }

    private Behavior<Command> end(final ServiceEnd reason) {
        user.close();
        handles.forEach(calls -> calls.stop(reason));
        if (ended.isEmpty() && latest != null) {
            // Actors can be answered only with a view: one without quorum or members.
            latest = new View(latest.ring(), latest.verdict().pending(), new TreeMap<>());
        }
        ended = Optional.of(reason);
        return this;
    }

    private Behavior<Command> onEvent(final GroupEvent<Introduction> event) {
        if (event instanceof GroupEvent.ConfigurationChanged<Introduction> changed) {
            isRegular = changed.configuration().isRegular();
            if (isRegular) {
                onConfiguration(changed);
            }
        } else if (event instanceof GroupEvent.Delivered<Introduction> delivered) {
            introductions.onIntroduction(
                    delivered.sender(), Objects.requireNonNullElse(delivered.message(), Introduction.UNREADABLE));
            publish();
        } else if (event instanceof GroupEvent.Unreadable<Introduction> unreadable) {
            // Otherwise there would be no further view as long as its sender is there.
            introductions.onIntroduction(unreadable.sender(), Introduction.UNREADABLE);
            publish();
        }
        return this;
    }

    private void onConfiguration(final GroupEvent.ConfigurationChanged<Introduction> changed) {
        configuration = changed.configuration();
        if (incarnation == 0) {
            // Sequence numbers of rings grow over restarts, because each node stores the last one.
            incarnation = configuration.ringId().seq();
        }
        if (introductions.onConfiguration(
                configuration.ringId(), changed.members(), !changed.joined().isEmpty())) {
            introduce();
        } else {
            publish();
        }
    }

    /** Sends what this node says of itself, as soon as there is capacity. */
    private Behavior<Command> introduce() {
        // The incarnation is known with the first configuration.
        if (self != null && group != null && configuration != null) {
            final Group<Introduction> joined = group;
            final ActorRef<Command> receiver = getContext().getSelf();
            joined.offer(new Introduction(self.name(), self.address(), incarnation, attributes))
                    .thenAccept(result -> {
                        // Any other refusal means that the node is leaving.
                        if (result instanceof SendResult.TryAgain) {
                            joined.whenOpen().thenAccept(open -> receiver.tell(new Introduce()));
                        }
                    });
        }
        return this;
    }

    private void publish() {
        if (!isRegular || ended.isPresent()) {
            // The parts of a ring that has ended deliver different messages.
            return;
        }
        introductions.complete().ifPresent(introduced -> {
            final TreeMap<NodeId, Member> members = new TreeMap<>();
            introduced.forEach((member, said) -> {
                if (said.hasAllFields()) {
                    members.put(member.node(), memberOf(member, said));
                }
            });
            final View view = new View(configuration.ringId(), configuration.verdict(), members);
            if (!view.equals(latest)) {
                latest = view;
                answer();
                subscribers.publish(view);
            }
        });
    }

    private static Member memberOf(final GroupMember member, final Introduction said) {
        return new Member(member.node(), said.name(), said.address(), said.incarnation(), said.attributes());
    }
}
