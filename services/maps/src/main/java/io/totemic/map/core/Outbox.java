/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Message;
import io.totemic.map.data.Serial;
import io.totemic.replicated.Place;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The jobs and events that transactions have committed, and that their recipients are not known to have. Immutable.
 *
 * @param byRecipient by the group of each queue or topic that has any
 * @param bytes what they count towards the size of the map
 */
public record Outbox(TreePMap<String, TreePMap<Serial, Outbox.Letter>> byRecipient, long bytes) {

    public static final Outbox EMPTY = new Outbox(TreePMap.empty(), 0);

    /** {@code carrier} is the node that has sent the write, and is the first to pass the message on. */
    public record Letter(Serial serial, Message message, int carrier) {}

    public boolean isEmpty() {
        return byRecipient.isEmpty();
    }

    public long size() {
        return byRecipient.values().stream().mapToLong(Map::size).sum();
    }

    public Stream<Letter> letters() {
        return byRecipient.values().stream().flatMap(letters -> letters.values().stream());
    }

    /** In the order in which the recipient must get them. */
    public Collection<Letter> to(final String group) {
        return byRecipient.getOrDefault(group, TreePMap.empty()).values();
    }

    /** With the messages of the write at this place. */
    Outbox plus(final List<Message> messages, final int carrier, final Place place) {
        Outbox next = this;
        for (int i = 0; i < messages.size(); i++) {
            next = next.plus(new Letter(new Serial(place, i), messages.get(i), carrier));
        }
        return next;
    }

    public Outbox plus(final Letter letter) {
        final String group = letter.message.group();
        return new Outbox(
                byRecipient.plus(
                        group, byRecipient.getOrDefault(group, TreePMap.empty()).plus(letter.serial, letter)),
                bytes + letter.message.bytes());
    }

    /** Without the messages to this recipient up to this one. */
    Outbox without(final String group, final Serial last) {
        final TreePMap<Serial, Letter> letters = byRecipient.getOrDefault(group, TreePMap.empty());
        final TreePMap<Serial, Letter> rest = letters.tailMap(last, false);
        return new Outbox(
                rest.isEmpty() ? byRecipient.minus(group) : byRecipient.plus(group, rest),
                bytes
                        - letters.headMap(last, true).values().stream()
                                .mapToLong(letter -> letter.message.bytes())
                                .sum());
    }

    /** Lost nodes may have given the place of an unconfirmed message to another one, which its recipient has noted. */
    Outbox renumbered(final UnaryOperator<Place> places) {
        Outbox next = EMPTY;
        for (final Letter letter : letters().toList()) {
            final Serial serial = new Serial(places.apply(letter.serial.place()), letter.serial.index());
            next = next.plus(new Letter(serial, letter.message, letter.carrier));
        }
        return next;
    }
}
