/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.calls.SchedulerClock;
import io.totemic.calls.ServiceEnd;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.GuestView;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes one replica the host of the {@link Visit}s of its node, and ends the guests that nobody attends. Part of a
 * {@link ReplicaClient}. Source: {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 *
 * <pre>
 * visit     guest in the state                        standing     command
 * lasts     hosted here in its epoch                  HOSTED
 * lasts     orphan, earlier epoch, or not made yet    ATTACHING    attach
 * lasts     later epoch, or the same on another node  DISPLACED
 * lasts     revoked                                   REVOKED
 * lasts     gone, or not made by the attach           ABSENT
 * run out   in its epoch                              DISPLACED    end at its place
 * closed    any                                       DISPLACED    end by its client, until the guest is gone
 * (none)    orphan, or hosted here, for its timeout                end at its place
 * </pre>
 */
public final class Reception<S, C, R> {

    private static final Duration TICK = Duration.ofMillis(200);

    /** How long a state must serve before it can be sure that no other node is attaching a guest. */
    private static final Duration ATTACHED_WITHIN = Duration.ofSeconds(2);

    /** A visit, and what was sent for it. */
    private static final class Stay {
        private final Visit visit;
        private boolean isAttaching;
        private boolean wasAttached;
        private long forgottenBelow;

        private Stay(final Visit visit) {
            this.visit = visit;
        }
    }

    /** For how long a guest has been without a visit, since this place. */
    private record Vacancy(Place since, long ns) {}

    private final ReplicaClient<S, C, R> replica;
    private final SchedulerClock clock;
    private final Map<Long, Stay> stays = new LinkedHashMap<>();
    private final Map<Long, Vacancy> vacancies = new LinkedHashMap<>();
    /** The epochs of the guests whose visits have run out here, until their end is applied. */
    private final Map<Long, Long> overdue = new HashMap<>();

    /** The visits whose clients have closed their sessions, and whose end the replicas have not confirmed. */
    private final Map<Long, Visit> closed = new LinkedHashMap<>();

    private final Set<Long> ending = new HashSet<>();
    private BooleanSupplier isInForce = () -> true;
    private Consumer<Visit> onChanged = visit -> {};
    private Guests<R> guests = Guests.none();
    private GroupMember self;
    private boolean isServing;
    private boolean isTickDue;
    private boolean wasInForce;
    private long tickedAtNs;

    /** What all visits are told; empty while the replica lasts. */
    private Optional<Visit.Standing> end = Optional.empty();

    Reception(final ReplicaClient<S, C, R> replica, final SchedulerClock clock) {
        this.replica = replica;
        this.clock = clock;
    }

    /** The time of an unattended guest runs only while this holds, and the replica serves. */
    public void countOnlyWhile(final BooleanSupplier condition) {
        isInForce = condition;
    }

    /** Sets what the actor runs when the standing of a visit may have changed. */
    public void onChanged(final Consumer<Visit> action) {
        onChanged = action;
    }

    private void set(final Visit visit, final Visit.Standing standing) {
        visit.onStanding(standing);
        onChanged.accept(visit);
    }

    /** The node that acts for this owner: the host of a guest, or the node of a replica. */
    public NodeId nodeOf(final GroupMember owner) {
        return guests.find(owner).map(GuestView::host).orElse(owner.node());
    }

    /** The session behind this owner; empty for a replica. */
    public Optional<GuestView> find(final GroupMember owner) {
        return guests.find(owner);
    }

    void on(final GuestRequest request) {
        if (request instanceof GuestRequest.Revoke revoke) {
            send(() -> new GuestCommand.Revoke(revoke.key()), revoke.isConfirmed()::complete);
            return;
        }
        final Visit visit = (Visit) request;
        final long key = visit.identity().key();
        final Stay known = stays.get(key);
        end.ifPresent(standing -> set(visit, standing));
        if (visit.ending().equals(Optional.of(Visit.Ending.CLOSED))) {
            // The last host may be another node, or an earlier visit.
            Optional.ofNullable(known).ifPresent(this::drop);
            set(visit, Visit.Standing.DISPLACED);
            close(visit);
        } else if (known != null && known.visit.equals(visit)) {
            review(known);
        } else if (!visit.standing().isFinal()) {
            Optional.ofNullable(known).ifPresent(this::drop);
            overdue.remove(key);
            stays.put(key, new Stay(visit));
            review(stays.get(key));
        } else if (visit.ending().equals(Optional.of(Visit.Ending.RUN_OUT))) {
            endIfLast(visit);
        }
    }

    /** Comes before the service sees the same observation. */
    void onObserved(final Observation<?> observation, final Guests<R> now) {
        final boolean isNews = !isServing || !isSameRoster(now);
        isServing = observation.view().isServing() && observation.ended().isEmpty();
        wasInForce &= isServing;
        observation.ended().ifPresent(this::end);
        if (isServing) {
            guests = now;
            self = observation.view().self();
            if (isNews) {
                List.copyOf(stays.values()).forEach(this::review);
                tickSoon();
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // comparing the content would cost each write the time of all guests
    private boolean isSameRoster(final Guests<R> now) {
        return now.byKey() == guests.byKey();
    }

    /** This replica hosts nobody any more. */
    public void end(final ServiceEnd reason) {
        end = end.or(() -> Optional.of(reason.isDestruction() ? Visit.Standing.ABSENT : Visit.Standing.DISPLACED));
        stays.values().forEach(stay -> set(stay.visit, end.orElseThrow()));
        stays.clear();
    }

    private void review(final Stay stay) {
        final Visit visit = stay.visit;
        final Optional<Visit.Ending> how = visit.ending();
        if (how.isPresent() && !(how.get() == Visit.Ending.RUN_OUT && isServing && visit.isInUse())) {
            drop(stay);
            if (how.get() == Visit.Ending.RUN_OUT) {
                endIfLast(visit);
            }
            return;
        }
        if (!isServing) {
            return;
        }
        final Guest guest = guests.byKey().get(visit.identity().key());
        final Visit.Standing standing = standingOf(stay, guest);
        if (standing == Visit.Standing.HOSTED) {
            visit.onGuest(guest.member(), guest.since());
        }
        set(visit, standing);
        if (standing.isFinal()) {
            drop(stay);
        } else if (!stay.isAttaching
                && (standing == Visit.Standing.ATTACHING || stay.forgottenBelow < visit.answeredBelow())) {
            attach(stay);
        }
    }

    private Visit.Standing standingOf(final Stay stay, final Guest guest) {
        final Visit visit = stay.visit;
        final long epoch = visit.identity().epoch();
        if (guest == null
                || visit.member().filter(known -> !known.equals(guest.member())).isPresent()) {
            return stay.wasAttached || visit.member().isPresent() ? Visit.Standing.ABSENT : Visit.Standing.ATTACHING;
        }
        if (guest.isRevoked()) {
            return Visit.Standing.REVOKED;
        }
        if (!guest.admits(self, epoch)) {
            return Visit.Standing.DISPLACED;
        }
        return guest.isHostedBy(self, epoch) ? Visit.Standing.HOSTED : Visit.Standing.ATTACHING;
    }

    private void attach(final Stay stay) {
        final Visit visit = stay.visit;
        stay.isAttaching = true;
        stay.forgottenBelow = visit.answeredBelow();
        final long floor = stay.forgottenBelow * Revisable.REVISIONS_MAX;
        send(() -> new GuestCommand.Attach(visit.identity(), visit.mayCreate(), floor), isDone -> {
            stay.isAttaching = false;
            stay.wasAttached |= isDone;
            if (isDone && stay.equals(stays.get(visit.identity().key()))) {
                review(stay);
            }
            tickSoon();
        });
    }

    private void drop(final Stay stay) {
        stays.remove(stay.visit.identity().key());
        set(stay.visit, Visit.Standing.DISPLACED);
        tickSoon();
    }

    /** A state that does not serve may be about to hear from the next host, so there the guest gets a little more. */
    private void endIfLast(final Visit visit) {
        final Guest guest = guests.byKey().get(visit.identity().key());
        if (guest == null || guest.epoch() != visit.identity().epoch()) {
            return;
        }
        overdue.put(guest.key(), guest.epoch());
        if (isServing) {
            end(guest.key(), guest.since());
        }
    }

    private Duration timeoutOf(final Guest guest) {
        return Objects.equals(overdue.get(guest.key()), guest.epoch())
                ? ATTACHED_WITHIN
                : guest.identity().timeout();
    }

    private void end(final long key, final Place since) {
        if (ending.add(key)) {
            send(() -> new GuestCommand.End(key, since), isDone -> ending.remove(key));
        }
    }

    private void close(final Visit visit) {
        final long key = visit.identity().key();
        send(() -> new GuestCommand.End(key, Place.NONE), isDone -> {
            if (isDone) {
                visit.onGone();
            } else if (guests.byKey().containsKey(key)) {
                // A change of the ring must not leave the locks of a closed client taken for its whole timeout.
                closed.put(key, visit);
                tickSoon();
            }
        });
    }

    private void tickSoon() {
        if (!isTickDue && end.isEmpty() && !(guests.isEmpty() && stays.isEmpty())) {
            isTickDue = true;
            replica.later(ReplicaClient.Task.GUESTS, TICK);
        }
    }

    /** A tick that comes late counts for two at most, so a pause of this node ends nobody. */
    void onDue() {
        isTickDue = false;
        List.copyOf(stays.values()).forEach(this::review);
        final boolean isCounted = wasInForce && isServing && isInForce.getAsBoolean();
        wasInForce = isServing && isInForce.getAsBoolean();
        final long nowNs = clock.nowNs();
        final long countedNs = isCounted ? Math.min(nowNs - tickedAtNs, 2 * TICK.toNanos()) : 0;
        tickedAtNs = nowNs;
        final Map<Long, Vacancy> before = Map.copyOf(vacancies);
        vacancies.clear();
        for (final Guest guest : guests.byKey().values()) {

            if (guest.isOrphan() || (guest.host().equals(self) && !isVisited(guest))) {
                final Vacancy last = before.get(guest.key());
                final long ns = last == null || !last.since.equals(guest.since()) ? 0 : last.ns + countedNs;
                vacancies.put(guest.key(), new Vacancy(guest.since(), ns));
                if (isCounted && ns >= timeoutOf(guest).toNanos()) {
                    RareBranch.UNATTENDED_GUEST_ENDS.reach();
                    end(guest.key(), guest.since());
                }
            }
        }
        overdue.keySet().retainAll(vacancies.keySet());
        if (isServing) {
            final List<Visit> unconfirmed = List.copyOf(closed.values());
            closed.clear();
            unconfirmed.forEach(this::close);
        }
        if (isServing && (!vacancies.isEmpty() || stays.values().stream().anyMatch(stay -> !stay.visit.isHosted()))) {
            tickSoon();
        }
    }

    private boolean isVisited(final Guest guest) {
        return stays.containsKey(guest.key());
    }

    /** The command is made anew for each attempt. */
    private void send(final Supplier<GuestCommand> command, final Consumer<Boolean> onAnswer) {
        replica.add(new PendingCommand.AboutGuest<>(command, onAnswer));
    }
}
