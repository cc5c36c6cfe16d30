/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cfg;

import io.totemic.cfg.core.ShutdownAnswer;
import io.totemic.cfg.core.ShutdownKind;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The messages of the vote on the shutdown of a node. A client is identified by the actor that receives its
 * notifications.
 */
public final class Cfg {

    private Cfg() {}

    /** Messages that the vote accepts. */
    public sealed interface Command {}

    /** The client requests the shutdown of the node; it receives one {@link Answered}. */
    public record TryShutdown(ActorRef<Notification> client, ShutdownKind kind) implements Command {}

    /** The client wants to be asked about shutdowns. */
    public record Track(ActorRef<Notification> client) implements Command {}

    /** The client no longer wants to be asked. */
    public record Untrack(ActorRef<Notification> client) implements Command {}

    /** The opinion of a client that was asked; it receives {@link OpinionTaken}. */
    public record GiveOpinion(ActorRef<Notification> client, boolean isFor) implements Command {}

    record ClientEnded(ActorRef<Notification> client) implements Command {}

    record TimeIsOver() implements Command {}

    /** Messages to clients. */
    public sealed interface Notification {}

    /** The result of the client's request. */
    public record Answered(ShutdownAnswer answer) implements Notification {}

    /** Whether the client had been asked, so that its opinion counts. */
    public record OpinionTaken(boolean wasAsked) implements Notification {}

    /**
     * Asks for the client's opinion, because another client requests the shutdown of the node.
     *
     * @param isOver whether the time to answer is over
     */
    public record Asked(ShutdownKind kind, boolean isOver) implements Notification {}
}
