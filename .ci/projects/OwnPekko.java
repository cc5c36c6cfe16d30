/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import com.typesafe.config.ConfigFactory;
import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.Totemic;
import io.totemic.lock.FencedLock;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.group.SendOptions;
import io.totemic.stream.GroupStreams;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Version;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A node in the actor system of the project uses a group, a stream, a map and a lock. */
public class OwnPekko {
    public record Order(int number) {}

    public static void main(String[] args) throws Exception {
        var config = ConfigFactory.parseString("""
                totemic.node-id = 1
                totemic.cluster {
                  totem { cluster_name = shop, secauth = off }
                  system { state_dir = state }
                  totemic { silence = 900 }
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.83.2.2" }]
                }
                """);
        ActorSystem<GroupEvent<Order>> system =
                ActorSystem.create(Behaviors.ignore(), "shop", config.withFallback(ConfigFactory.load()));
        try {
            Totemic totemic = Totemic.get(system);
            await(totemic.start());
            System.out.println("Pekko " + Version.current());

            Group<Order> group = await(totemic.join("orders", Order.class, system));
            await(group.multicast(new Order(1))).orThrow();

            var stream = GroupStreams.source(totemic, "streamed", totemic.codecOf(Order.class))
                    .filter(GroupEvent.Delivered.class::isInstance)
                    .map(event -> ((GroupEvent.Delivered<Order>) event).message())
                    .toMat(Sink.head(), Keep.both())
                    .run(system);
            Source.single(new Order(2)).runWith(GroupStreams.sink(await(stream.first()), SendOptions.AGREED), system);
            System.out.println("streamed " + await(stream.second()));

            var orders = ReplicatedMap.open(totemic, "stored", MapSettings.ofInMemory(String.class, Order.class));
            FencedLock lock = Locks.open(totemic, "locks").readWriteLock("orders").writeLock();
            lock.lock();
            try {
                orders.asMap().put("last", new Order(3));
                System.out.println("stored under a lock " + orders.asMap().get("last"));
            } finally {
                lock.unlock();
            }
        } finally {
            system.terminate();
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
