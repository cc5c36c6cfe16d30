/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import io.totemic.client.TotemicClient;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.Lifetime;
import io.totemic.queue.Schedule;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.TopicListener;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Uses each service as a client, with only what commit 3611b7c7 offered. Takes a URL and a token. */
public class EveryCall {
    public record Order(String item, List<Integer> sizes) {}

    static final Order ORDER = new Order("shoe", List.of(41, 42));

    public static void main(String[] args) {
        try (TotemicClient client = TotemicClient.builder(args[0]).token(args[1]).connect();
                TotemicClient other = TotemicClient.builder(args[0]).token(args[1]).connect()) {
            useMap(client);
            useLocks(client);
            useQueue(client);
            useTopic(client, other);
        }
        System.out.println("every call is answered");
    }

    static void useMap(TotemicClient client) {
        var map = client.map("orders", String.class, Order.class);
        var watched = new CompletableFuture<Order>();
        map.watchPrefix("a", (key, entry) -> entry.ifPresent(found -> watched.complete(found.value())));
        await(map.put("a", ORDER, Lifetime.EPHEMERAL));
        expect(ORDER, await(watched));
        expect(ORDER, map.asMap().computeIfAbsent("b", key -> ORDER));
        expect(2, await(map.read()).size());
        await(map.destroy());
    }

    static void useLocks(TotemicClient client) {
        client.lock("a").lock();
        client.lock("a").unlock();
        await(((Locks.Held) await(client.acquire("a", LockTable.Mode.SHARED, null))).release());
        var elected = new CompletableFuture<Place>();
        client.election("chief", new LeaderElection.Listener() {
            @Override
            public void onElected(Place token) {
                elected.complete(token);
            }
        });
        await(elected);
    }

    static void useQueue(TotemicClient client) {
        var queue = client.queue("mails", Order.class);
        var handled = new CompletableFuture<Order>();
        await(queue.put(ORDER));
        queue.consume(1, job -> job.whenAcknowledged().thenRun(() -> handled.complete(job.value())));
        expect(ORDER, await(handled));
        await(queue.repeat("yearly", ORDER, Schedule.cron("0 6 1 6 *", ZoneOffset.UTC)));
        expect(true, await(queue.cancel("yearly")));
        await(queue.destroy());
    }

    /** The subscriber must learn that another client has destroyed its topic. */
    static void useTopic(TotemicClient client, TotemicClient other) {
        var topic = client.topic("news", Order.class);
        var told = new CompletableFuture<Order>();
        var ended = new CompletableFuture<Throwable>();
        await(topic.publish("a", ORDER));
        topic.subscribe(From.oldest(), "", new TopicListener<>() {
            @Override
            public void onEvent(Place place, String key, Order value) {
                told.complete(value);
            }

            @Override
            public void onEnded(Throwable cause) {
                ended.complete(cause);
            }
        });
        expect(ORDER, await(told));
        await(other.topic("news", Order.class).destroy());
        await(ended);
    }

    static <T> T await(CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    static void expect(Object wanted, Object found) {
        if (!wanted.equals(found)) {
            throw new AssertionError("expected " + wanted + ", but found " + found);
        }
    }
}
