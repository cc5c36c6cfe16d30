/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The session of one client in one state, as long as this node is its host. The gateway makes and ends it, and the
 * actor of the state writes here what the replicas have made of it. Safe from any thread.
 *
 * <p>Source: {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 */
public final class Visit implements GuestRequest {

    /**
     * A session as all states know it.
     *
     * @param key stands for the session, but does not allow anybody to use it
     * @param epoch grows with each move of the client
     */
    public record Identity(long key, long epoch, String name, Duration timeout) {}

    /** What the replicas have made of a visit. All but the first two are final. */
    public enum Standing {
        /** This replica is not the host yet, or must become that again. */
        ATTACHING,
        HOSTED,
        /** The state has nothing of the session any more, or has no room for it. */
        ABSENT,
        /** The client has moved to another node, or must do so because this replica ends. */
        DISPLACED,
        /** An operator has ended the session. */
        REVOKED;

        public boolean isFinal() {
            return this != ATTACHING && this != HOSTED;
        }
    }

    /** Why the gateway has ended a visit. */
    public enum Ending {
        /** The client may go on elsewhere. If it does not, the guest ends after its timeout. */
        MOVED,
        /** This node has given the client no lease for the whole timeout. */
        RUN_OUT,
        /** The client has said that it uses nothing any more. */
        CLOSED
    }

    private final Identity identity;
    private final boolean isFirst;
    private final Runnable onNews;
    private final AtomicInteger users = new AtomicInteger();
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private volatile Consumer<GuestRequest> host = request -> {};
    private volatile Standing standing = Standing.ATTACHING;
    private volatile GroupMember member;
    private volatile Place hostedAt = Place.NONE;
    private volatile Ending ending;
    private volatile long answeredBelow;
    private volatile BooleanSupplier isInForce = () -> false;

    /**
     * Makes a visit, which begins with {@link #begin}.
     *
     * @param isFirst whether the state may take the session as a new guest; otherwise it must have that guest already
     * @param onNews runs on any thread when the standing has changed
     */
    public Visit(final Identity identity, final boolean isFirst, final Runnable onNews) {
        this.identity = identity;
        this.isFirst = isFirst;
        this.onNews = onNews;
    }

    public Identity identity() {
        return identity;
    }

    public Standing standing() {
        return standing;
    }

    public boolean isHosted() {
        return standing == Standing.HOSTED;
    }

    /** Whether the guest may have to be made. Never after it has been seen: a second one would repeat its writes. */
    public boolean mayCreate() {
        return isFirst && member == null;
    }

    /** The sender and owner that stands for the session in the state; empty until it has been hosted. */
    public Optional<GroupMember> member() {
        return Optional.ofNullable(member);
    }

    /** Where this replica was last attached as the host. */
    public Place hostedAt() {
        return hostedAt;
    }

    /** Empty while the visit lasts. */
    public Optional<Ending> ending() {
        return Optional.ofNullable(ending);
    }

    /** Completes when the replicas have confirmed the end of a closed session. They then take none of its writes. */
    public CompletionStage<Void> whenGone() {
        return gone;
    }

    /** Whether the locks of the session in this table are certainly still its own. */
    public boolean isInForce() {
        // The table notes that a guest is no longer hosted before it comes into force again.
        return isInForce.getAsBoolean() && isHosted() && ending == null;
    }

    public long answeredBelow() {
        return answeredBelow;
    }

    /** Whether something still sends commands for the guest, which should come before its end. */
    public boolean isInUse() {
        return users.get() > 0;
    }

    // Called by the gateway.

    public void begin(final OpenState state) {
        host = state::host;
        host.accept(this);
    }

    public void end(final Ending how) {
        ending = how;
        host.accept(this);
    }

    /** The client has the answers to its writes with smaller numbers, so the replicas may forget them. */
    public void forgetBelow(final long number) {
        answeredBelow = number;
        host.accept(this);
    }

    /** Returns what ends this use. */
    public Runnable use() {
        users.incrementAndGet();
        return () -> {
            users.decrementAndGet();
            host.accept(this);
        };
    }

    // Called by the actor of the state.

    public void onGuest(final GroupMember as, final Place since) {
        hostedAt = since;
        member = as;
    }

    public void onStanding(final Standing now) {
        if (standing != now && !standing.isFinal()) {
            standing = now;
            onNews.run();
        }
    }

    public void onGone() {
        gone.complete(null);
    }

    /** Sets what tells any thread whether the view of the table is in force. */
    public void onTenure(final BooleanSupplier condition) {
        isInForce = condition;
    }
}
