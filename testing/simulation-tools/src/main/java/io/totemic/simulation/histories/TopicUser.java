/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The application of a node or client in a {@link TopicHistory}. Some cannot decode all events. */
final class TopicUser {
    private static final int READERS_MAX = 4;
    private static final int PENDING_MAX = 30;
    private static final int BURST = 10;

    final Topic<Long> topic;

    private final String name;
    private final TopicLedger ledger;
    private final SplittableRandom random;
    private final boolean isPicky;
    private final List<TopicReader> readers = new ArrayList<>();
    private final TreeMap<Long, Place> confirmed = new TreeMap<>();
    private int pending;

    TopicUser(
            final String name,
            final TopicLedger ledger,
            final SplittableRandom random,
            final Function<PayloadCodec<Long>, Topic<Long>> open) {
        this.name = name;
        this.ledger = ledger;
        this.random = random;
        isPicky = random.nextInt(3) == 0;
        topic = open.apply(new PayloadCodec<>() {
            @Override
            public byte[] encode(final Long number) {
                return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            }

            @Override
            public Long decode(final byte[] payload) {
                final long number = ByteBuffer.wrap(payload).getLong();
                if (cannotDecode(number)) {
                    throw new UnreadableMessageException("this application does not know " + number, null);
                }
                return number;
            }
        });
        subscribe(From.after(ledger.anyStoredPlace(random)), "");
    }

    boolean cannotDecode(final long number) {
        return isPicky && number % 17 == 0;
    }

    void step(final boolean beginsCalls) {
        if (!beginsCalls || random.nextInt(20) == 0) {
            readers.forEach(reader -> reader.request(random.nextInt(1, BURST)));
        }
        final int lot = beginsCalls ? random.nextInt(1_000) : Integer.MAX_VALUE;
        if (lot < 10) {
            replaceReader();
        } else if (lot < 80 && pending < PENDING_MAX) {
            IntStream.range(0, lot < 14 ? BURST : 1).forEach(any -> publish());
        }
    }

    /** The first reader stays as long as the application. */
    private void replaceReader() {
        if (readers.size() == READERS_MAX) {
            readers.remove(random.nextInt(1, READERS_MAX)).close();
        }
        final String prefix = random.nextBoolean()
                ? ""
                : TopicLedger.keyOf(random.nextInt(100)).substring(0, 2);
        final Place stored = ledger.anyStoredPlace(random);
        switch (random.nextInt(4)) {
            case 0 -> subscribe(From.now(), prefix);
            case 1 -> subscribe(From.oldest(), prefix);
            case 2 -> subscribe(From.after(stored), prefix);
            default -> newReader(From.after(stored), prefix).pull(stored);
        }
    }

    TopicReader subscribe(final From from, final String prefix) {
        final TopicReader reader = newReader(from, prefix);
        reader.listen();
        return reader;
    }

    private TopicReader newReader(final From from, final String prefix) {
        final TopicReader reader = new TopicReader(this, ledger, from, prefix);
        readers.add(reader);
        ledger.add(reader);
        return reader;
    }

    void publishBurst() {
        IntStream.range(0, BURST).forEach(any -> publish());
    }

    CompletionStage<Place> publish() {
        final long number = ledger.onCalled();
        pending++;
        return topic.publish(TopicLedger.keyOf(number), number).whenComplete((place, failure) -> {
            pending--;
            if (failure == null) {
                onConfirmed(number, place);
            } else {
                ledger.onFailed(number, failure);
            }
        });
    }

    private void onConfirmed(final long number, final Place place) {
        ledger.onConfirmed(number, place);
        confirmed.put(number, place);
        final Map.Entry<Long, Place> earlier = confirmed.lowerEntry(number);
        final Map.Entry<Long, Place> later = confirmed.higherEntry(number);
        ledger.check(
                (earlier == null || earlier.getValue().compareTo(place) < 0)
                        && (later == null || later.getValue().compareTo(place) > 0),
                () -> "Order: event " + number + " is out of the order of " + name);
    }

    /** The place of the first confirmed event that this application has published after that call of anybody. */
    Optional<Place> firstAfter(final long number) {
        return Optional.ofNullable(confirmed.higherEntry(number)).map(Map.Entry::getValue);
    }

    boolean isIdle() {
        return pending == 0;
    }

    boolean hasCaughtUp() {
        return readers.stream().allMatch(ledger::hasCaughtUp);
    }

    @Override
    public String toString() {
        return name;
    }
}
