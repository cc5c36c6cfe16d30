/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.Subscription;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.TopicEvent;
import io.totemic.topic.TopicListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Flow;

/** What one subscriber of a {@link TopicHistory} was told, as a listener or as a slow stream. */
final class TopicReader implements TopicListener<Long>, Flow.Subscriber<TopicEvent<Long>> {
    record Gap(Place after, Place before, Duration toldAt) {}

    final TopicUser user;
    final From from;
    final String prefix;
    final long lastCallBefore;
    final Set<Place> delivered = new TreeSet<>();
    final List<Gap> gaps = new ArrayList<>();

    /** Null until it has started, as are the next two. */
    Place start;

    Duration startedAt;
    Place reached;

    private final TopicLedger ledger;
    private final Set<Long> numbers = new TreeSet<>();
    private Subscription listening;
    private Flow.Subscription stream;
    private boolean isClosed;

    TopicReader(final TopicUser user, final TopicLedger ledger, final From from, final String prefix) {
        this.user = user;
        this.ledger = ledger;
        this.from = from;
        this.prefix = prefix;
        lastCallBefore = ledger.lastCall();
    }

    void listen() {
        listening = user.topic.subscribe(from, prefix, this);
    }

    void pull(final Place after) {
        onStarted(after);
        user.topic.publisher(from, prefix).subscribe(this);
    }

    void request(final int count) {
        if (stream != null) {
            stream.request(count);
        }
    }

    void close() {
        isClosed = true;
        Optional.ofNullable(listening).ifPresent(Subscription::close);
        Optional.ofNullable(stream).ifPresent(Flow.Subscription::cancel);
    }

    @Override
    public void onStarted(final Place after) {
        start = from instanceof From.After given ? given.place() : after;
        reached = start;
        startedAt = ledger.now();
    }

    @Override
    public void onEvent(final Place place, final String key, final Long number) {
        ledger.check(
                !isClosed && key.equals(TopicLedger.keyOf(number)) && key.startsWith(prefix),
                () -> "Wanted: " + this + " got " + key);
        advance(place);
        ledger.check(numbers.add(number), () -> "Once: " + this + " gets event " + number + " again at " + place);
        delivered.add(place);
        ledger.onDelivered(number, place);
    }

    @Override
    public void onMissed(final Place after, final Place before) {
        ledger.count("gaps");
        advance(new Place(before.life(), before.index() - 1));
        gaps.add(new Gap(after, before, ledger.now()));
    }

    private void advance(final Place place) {
        ledger.check(
                place.compareTo(reached) > 0, () -> "Once: " + this + " is told of " + place + " after " + reached);
        reached = place;
    }

    @Override
    public void onSubscribe(final Flow.Subscription subscription) {
        stream = subscription;
    }

    @Override
    public void onNext(final TopicEvent<Long> next) {
        if (next instanceof TopicEvent.Published<Long> event) {
            onEvent(event.place(), event.key(), event.value());
        } else if (next instanceof TopicEvent.Missed<Long> gap) {
            onMissed(gap.after(), gap.before());
        }
    }

    /** If its application lives on, the ledger finds that this subscriber stays behind. */
    @Override
    public void onEnded(final Throwable cause) {
        ledger.count("subscriptions ended");
    }

    @Override
    public void onError(final Throwable cause) {
        onEnded(cause);
    }

    @Override
    public void onComplete() {
        ledger.check(false, () -> "Told: the endless stream of " + this + " has completed");
    }

    @Override
    public String toString() {
        return "the subscriber of '" + prefix + "' from " + from + " on " + user;
    }
}
