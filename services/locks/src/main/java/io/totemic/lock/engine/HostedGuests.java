/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.core.Owner;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.GuestCall;
import io.totemic.spi.Visit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The guests of a table that this node hosts. The requests of each wait here until the replicas have attached it, and
 * its client has listed what it still wants. Part of the actor of the table.
 */
final class HostedGuests {

    /** What the actor does with the requests of a guest. */
    interface Table {
        void add(TableSignal.OfGuest request, Owner owner);

        void onListed(GroupMember guest);

        /** Forgets the requests of the guest, and releases none of them. */
        void onGone(GroupMember guest);
    }

    private final Table table;
    private final Map<Visit, List<TableSignal.OfGuest>> arriving = new LinkedHashMap<>();
    private final Set<Visit> listed = new LinkedHashSet<>();
    private final Map<GroupMember, Visit> admitted = new HashMap<>();

    HostedGuests(final Table table) {
        this.table = table;
    }

    void onRequest(final TableSignal.OfGuest request) {
        final Visit visit = request.visit();
        if (visit.standing().isFinal()) {
            request.call().caller().onDetached();
        } else if (isAdmitted(visit)) {
            add(request);
        } else {
            arriving.computeIfAbsent(visit, absent -> new ArrayList<>()).add(request);
        }
    }

    private void add(final TableSignal.OfGuest request) {
        table.add(request, Owner.ofGuest(request.visit().member().orElseThrow(), request.id()));
    }

    void onListed(final Visit visit) {
        if (!visit.standing().isFinal()) {
            listed.add(visit);
        }
    }

    /** The standing of the visit may have changed. */
    void onChanged(final Visit visit) {
        if (visit.standing().isFinal()) {
            listed.remove(visit);
            take(visit).forEach(request -> request.call().caller().onDetached());
            if (isAdmitted(visit)) {
                admitted.remove(visit.member().orElseThrow());
                table.onGone(visit.member().orElseThrow());
            }
        }
    }

    /** Call this only while the table is in force, and has compared its requests with the last state. */
    void admit(final BooleanSupplier isInForce) {
        if (listed.isEmpty()) {
            return;
        }
        for (final Visit visit : listed.stream().filter(Visit::isHosted).toList()) {
            listed.remove(visit);
            admitted.put(visit.member().orElseThrow(), visit);
            visit.onTenure(isInForce);
            take(visit).forEach(this::add);
            table.onListed(visit.member().orElseThrow());
        }
    }

    private List<TableSignal.OfGuest> take(final Visit visit) {
        return Objects.requireNonNullElse(arriving.remove(visit), List.of());
    }

    private boolean isAdmitted(final Visit visit) {
        return visit.equals(visit.member().map(admitted::get).orElse(null));
    }

    /** Who sends the commands for this owner; empty if it belongs to the node itself. */
    Optional<GuestCall> senderOf(final Owner owner) {
        return Optional.ofNullable(admitted.get(owner.replica())).map(GuestCall::of);
    }
}
