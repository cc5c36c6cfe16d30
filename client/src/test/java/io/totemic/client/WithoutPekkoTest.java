/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.transport.RealTimeTransport;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockLostException;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.TypedMap;
import io.totemic.queue.Schedule;
import io.totemic.queue.TypedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TypedTopic;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses each part of a client without Pekko, against a node that grants everything and has one entry. */
@Timeout(60)
final class WithoutPekkoTest {
    private static final Place PLACE = new Place(1, 1);

    sealed interface Key {}

    record Room(Set<String> tags, Map<String, Double> sizes, Optional<ZonedDateTime> since) implements Key {}

    private static final class OneEntry extends RealTimeTransport {
        private List<Answer.Item> entries = List.of();
        private List<Answer.ClaimedJob> jobs = List.of();
        private List<Answer.Event> events = List.of();

        @Override
        public List<String> servers() {
            return List.of("played");
        }

        @Override
        public Runnable send(final int server, final List<Call> calls, final Consumer<Transport.Response> onResponse) {
            final long delayNs = calls.get(0) instanceof SessionCall.Heartbeat ? TimeUnit.MILLISECONDS.toNanos(100) : 0;
            return schedule(
                    delayNs,
                    () -> onResponse.accept(new Transport.Answered(
                            calls.stream().map(this::answer).toList())));
        }

        private Answer answer(final Call call) {
            if (call instanceof SessionCall.OpenSession) {
                return new Answer.SessionOpened("s", 1, 10_000, Call.VERSION, true, null);
            }
            if (call instanceof SessionCall.Heartbeat) {
                return new Answer.Status(1, true, false, List.of(), List.of(), List.of(), null, null, null, null, null);
            }
            if (call instanceof LockCall.Acquire acquire) {
                return new Answer.Lock(acquire.id(), Answer.LockState.GRANTED, PLACE, 60_000, null);
            }
            if (call instanceof MapCall.Write write) {
                entries = write.changes().stream()
                        .filter(edit -> edit.value() != null)
                        .map(edit -> new Answer.Item(edit.key(), edit.value(), PLACE))
                        .toList();
                return new Answer.Written(PLACE, true, null);
            }
            if (call instanceof QueueCall.PutJob put) {
                jobs = List.of(new Answer.ClaimedJob(1, put.id(), put.value(), 1, 0, 0, PLACE, null));
                return new Answer.Effect(true, PLACE, null);
            }
            if (call instanceof ConsumerCall.TakeJobs take) {
                return new Answer.Jobs(1, 1, take.after() == 0 ? jobs : List.of(), List.of());
            }
            if (call instanceof TopicCall.Publish publish) {
                events = List.of(new Answer.Event(PLACE, publish.key(), publish.value()));
                return new Answer.AtPlace(PLACE);
            }
            if (call instanceof TopicCall.ReadEvents read) {
                return new Answer.Events(Place.NONE, null, read.after() == null ? events : List.of(), PLACE, false);
            }
            return call instanceof MapCall
                    ? Answer.Entries.of(PLACE, entries.size(), entries, null)
                    : new Answer.Done();
        }

        @Override
        public void close() {}
    }

    @Test
    void shouldNeedNoPekko() {
        for (final String absent : List.of(
                "org.apache.pekko.Done", "scala.Option", "org.agrona.LangUtil", "io.totemic.node.NodeStarter")) {
            assertThatThrownBy(() -> Class.forName(absent)).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void shouldUseAMapOfRecords() throws Exception {
        final Room room =
                new Room(Set.of("a", "b"), Map.of("c", 1.5), Optional.of(Instant.EPOCH.atZone(ZoneOffset.UTC)));
        try (TotemicClient client = TotemicClient.over(new OneEntry())) {
            final SharedMap<Key, Room> map = client.map("rooms", Key.class, Room.class);
            final CompletableFuture<Optional<Entry<Room>>> watched = new CompletableFuture<>();

            map.asMap().computeIfAbsent(room, absent -> room);
            map.watch(room, watched::complete);

            assertThat(watched.get()).contains(new Entry<>(room, PLACE));
            assertThat(map.read().toCompletableFuture().get().keys()).containsExactly(room);
            assertThat(map.asMap().values().removeIf(room::equals)).isTrue();
            assertThatThrownBy(() -> client.map("any", String.class, Object.class)
                            .asMap()
                            .put("a", room))
                    .isInstanceOf(NotDoneException.class);
        }
    }

    @Test
    void shouldPublishAndSubscribe() throws Exception {
        final Room room = new Room(Set.of("a"), Map.of(), Optional.empty());
        try (TotemicClient client = TotemicClient.over(new OneEntry())) {
            final Topic<Room> topic = client.topic("rooms", Room.class);
            final CompletableFuture<Room> told = new CompletableFuture<>();
            topic.publish("a", room);
            topic.subscribe(From.oldest(), "", (place, key, value) -> told.complete(value));

            assertThat(told.get()).isEqualTo(room);
        }
    }

    @Test
    void shouldRepeatAndConsumeAJob() throws Exception {
        try (TotemicClient client = TotemicClient.over(new OneEntry())) {
            final WorkQueue<String> queue = client.queue("mails", String.class);
            final CompletableFuture<String> told = new CompletableFuture<>();

            queue.repeat("a", "digest", Schedule.cron("0 6 * * *", ZoneOffset.UTC))
                    .toCompletableFuture()
                    .get();
            queue.consume(1, job -> {
                told.complete(job.value());
                throw new IllegalStateException("to be logged");
            });

            assertThat(told.get()).isEqualTo("digest");
        }
    }

    @Test
    void shouldLockAndLead() throws Exception {
        try (TotemicClient client = TotemicClient.over(new OneEntry())) {
            final CompletableFuture<Place> elected = new CompletableFuture<>();
            client.election("chief", new LeaderElection.Listener() {
                @Override
                public void onElected(final Place token) {
                    elected.complete(token);
                }
            });
            ((Locks.Held) client.acquire("b", Mode.SHARED, null)
                            .toCompletableFuture()
                            .get())
                    .close();

            assertThat(elected.get()).isEqualTo(PLACE);
            assertThat(client.lock("a").tryLock()).isTrue();
            client.closeAsync();
            assertThatThrownBy(client.lock("a")::unlock).isInstanceOf(LockLostException.class);
            assertThatThrownBy(client.lock("a")::tryLock).hasMessageContaining("closed");
        }
    }

    @Test
    void shouldLetFrameworksInspectItsObjects() {
        for (final Class<?> type : List.of(
                TotemicClient.class,
                TypedMap.class,
                TypedTopic.class,
                TypedQueue.class,
                FencedLock.class,
                ClientElection.class,
                Snapshot.class)) {
            assertThat(type.getDeclaredMethods()).isNotEmpty();
            assertThat(type.getDeclaredFields()).isNotEmpty();
        }
    }

    @Test
    void shouldRefuseSettingsThatCannotWork() {
        assertThatThrownBy(() -> TotemicClient.builder("keeper:7627")).hasMessageContaining("https://host:7627");
        assertThatThrownBy(() -> TotemicClient.builder("http://keeper:7626")).hasMessageContaining("without TLS");
        assertThatThrownBy(TotemicClient.builder("http://127.0.0.1:1")::start).hasMessageContaining("tokenFile");
    }
}
