/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ByteGroup;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.spi.NodeServices;
import io.totemic.storage.FileInventory;
import io.totemic.storage.InventoryMessage;
import io.totemic.storage.RecordFiles;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * The group in which nodes tell each other which state files they have, for backups and for the census. A node is a
 * member from when it has such a file, opens a durable state, or is a keeper. Events are handled on the ring loop.
 *
 * <p>Source: {@code docs/decisions/0100-whole-backups.md}.
 */
@InternalApi
@SuppressWarnings("FutureReturnValueIgnored") // whatever fails here, the question ends by its deadline
public final class InventoryGroup {

    /** How long the members have to answer. */
    public static final Duration PATIENCE = Duration.ofSeconds(7);

    private static final String NAME = "totemic.files";

    private static final int UNANSWERED_MAX = 64;

    /** One question of this node. */
    private static final class Question {
        private final CompletableFuture<FileInventory> result = new CompletableFuture<>();
        private final SortedMap<String, NodeSet> files = new TreeMap<>();
        private NodeSet told = NodeSet.EMPTY;

        /** Null until the question has been delivered. */
        private NodeSet awaited;

        private NodeSet gone = NodeSet.EMPTY;
    }

    private final TotemicNode node;
    private final RecordFiles files;
    private final Executor atDeadline;
    private final TreeMap<Long, Question> questions = new TreeMap<>();
    private final ArrayDeque<InventoryMessage> unanswered = new ArrayDeque<>();
    private final CompletableFuture<ByteGroup> group = new CompletableFuture<>();
    private NodeSet members = NodeSet.EMPTY;
    private boolean hasJoined;
    private boolean isListing;
    private long asked;

    private InventoryGroup(final TotemicNode node, final Executor atDeadline) {
        this.node = node;
        this.atDeadline = atDeadline;
        files = NodeServices.of(node).resources().files();
    }

    /**
     * Lets this node ask and answer.
     *
     * @param atDeadline runs its argument after {@link #PATIENCE}
     */
    public static void attach(final TotemicNode node, final Executor atDeadline) {
        final InventoryGroup inventory = new InventoryGroup(node, atDeadline);
        NodeServices.of(node).resources().inventory(inventory::ask);
        inventory.files.whenUsed().thenRun(inventory::join);
        NodeServices.of(node).registry().keeping().whenBegun().thenRun(inventory::join);
        inventory.files.names().whenComplete((names, failure) -> {
            if (failure != null || !names.isEmpty()) {
                inventory.join();
            }
        });
    }

    private synchronized void join() {
        if (!hasJoined) {
            hasJoined = true;
            node.services().spawn(CensusActor.create(node, this), "totemic-census");
            node.joinForProcess(NAME, 0, this::onEvents, null, 0).thenAccept(group::complete);
        }
    }

    private CompletableFuture<FileInventory> ask() {
        return node.groups()
                .thenCompose(groups -> askMembers().result.thenApply(told -> withOpen(told, groups)))
                .toCompletableFuture();
    }

    /** The files of all these nodes together; empty unless each of them has told. */
    synchronized CompletionStage<Optional<SortedSet<String>>> filesOf(final NodeSet nodes) {
        if (!nodes.isSubsetOf(members)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        final Question question = askMembers();
        return question.result.thenApply(all -> nodes.isSubsetOf(question.told)
                ? Optional.of(new TreeSet<>(all.files().keySet()))
                : Optional.empty());
    }

    private synchronized Question askMembers() {
        join();
        final long number = ++asked;
        final Question question = new Question();
        questions.put(number, question);
        group.thenAccept(
                joined -> send(new InventoryMessage(false, joined.self().node(), number, List.of())));
        atDeadline.execute(() -> finish(number));
        return question;
    }

    private static FileInventory withOpen(final FileInventory told, final SortedMap<String, List<GroupMember>> groups) {
        final SortedMap<String, NodeSet> open = new TreeMap<>();
        groups.forEach((name, joined) -> {
            if (told.files().containsKey(RecordFiles.nameOf(name))) {
                open.put(RecordFiles.nameOf(name), nodesOf(joined));
            }
        });
        return new FileInventory(told.files(), open, told.silent());
    }

    private static NodeSet nodesOf(final List<GroupMember> members) {
        return NodeSet.copyOf(members.stream().map(GroupMember::node).distinct().toList());
    }

    private void send(final InventoryMessage message) {
        group.thenAccept(joined -> joined.port().multicastOnCredit(List.of(message.encode()), () -> {}));
    }

    private synchronized void onEvents(final List<MemberEvent> events) {
        for (final MemberEvent event : events) {
            if (event instanceof MemberEvent.ConfigurationChanged changed) {
                onMembers(changed);
            } else if (event instanceof MemberEvent.Delivered delivered) {
                InventoryMessage.decode(delivered.payload())
                        .ifPresent(message -> onMessage(delivered.sender(), message));
            }
        }
        List.copyOf(questions.keySet()).stream()
                .filter(number -> NodeSet.EMPTY.equals(questions.get(number).awaited))
                .forEach(this::finish);
    }

    private void onMembers(final MemberEvent.ConfigurationChanged changed) {
        members = nodesOf(changed.members());
        for (final Question question : questions.values()) {
            if (question.awaited != null) {
                question.gone = question.gone.plus(question.awaited.minus(members));
                question.awaited = question.awaited.and(members);
            }
        }
    }

    private void onMessage(final GroupMember sender, final InventoryMessage message) {
        final Question own = message.asker().equals(node.self()) ? questions.get(message.number()) : null;
        final NodeSet from = NodeSet.EMPTY.plus(sender.node());
        if (!message.isAnswer()) {
            if (unanswered.size() == UNANSWERED_MAX) {
                unanswered.removeFirst();
            }
            unanswered.addLast(message);
            list();
            if (own != null) {
                own.awaited = members;
            }
        } else if (own != null && own.awaited != null) {
            own.told = own.told.plus(own.awaited.and(from));
            own.awaited = own.awaited.minus(from);
            message.files().forEach(name -> own.files.merge(name, from, NodeSet::plus));
        }
    }

    /** One listing at a time, so that a disk that hangs costs one thread. */
    private void list() {
        if (!isListing && !unanswered.isEmpty()) {
            isListing = true;
            final List<InventoryMessage> taken = List.copyOf(unanswered);
            unanswered.clear();
            files.names().whenComplete((names, failure) -> onListed(failure == null ? taken : List.of(), names));
        }
    }

    private synchronized void onListed(final List<InventoryMessage> taken, final List<String> names) {
        taken.forEach(question -> send(question.answer(names)));
        isListing = false;
        list();
    }

    private synchronized void finish(final long number) {
        final Question question = questions.remove(number);
        if (question == null) {
            return;
        }
        if (question.awaited == null) {
            question.result.completeExceptionally(new IllegalStateException("the ring carries no messages"));
        } else {
            question.result.complete(
                    new FileInventory(question.files, new TreeMap<>(), question.awaited.plus(question.gone)));
        }
    }
}
