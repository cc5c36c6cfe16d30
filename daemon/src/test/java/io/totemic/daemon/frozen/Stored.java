/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The classes of the application whose data is frozen. The writer uses them too, so add types but change none. */
final class Stored {

    private Stored() {}

    record OrderId(String half, String country, int number) {

        /** Releases before 0.4 stored this in the key, as if it were a field. */
        public boolean isDomestic() {
            return country.equals("de");
        }
    }

    record Order(List<String> items, BigDecimal price, Instant placed) {

        static final Order TEA =
                new Order(List.of("tea", "milk"), new BigDecimal("19.90"), Instant.parse("2026-03-02T01:00:00Z"));
    }

    record Team(String half, Set<String> members) {}

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Voucher(String code, long cents) implements Payment {}

    /** Appends each command to a text, which so shows their order and number. */
    static final class Journal implements StateMachine<String, String, String> {

        @Override
        public String initialState() {
            return "";
        }

        @Override
        public Applied<String, String> apply(
                final String text, final String line, final GroupMember sender, final Place place) {
            return new Applied<>(text + line + ";", line);
        }
    }
}
