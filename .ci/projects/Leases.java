/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;

/** A Pekko cluster of one takes a lease of Totemic. application.conf has the lines of docs/develop/pekko-cluster.md. */
public class Leases {
    public static void main(String[] args) throws Exception {
        var config = ConfigFactory.parseString("""
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                totemic.pekko.lease.lease-operation-timeout = 60 s
                totemic.cluster {
                  totem { cluster_name = leases, secauth = off }
                  system { state_dir = state }
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.83.2.1" }]
                }
                """);
        ActorSystem<Void> system =
                ActorSystem.create(Behaviors.empty(), "leases", config.withFallback(ConfigFactory.load()));
        try {
            Cluster cluster = Cluster.get(system);
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            var lease = LeaseProvider.get(Adapter.toClassic(system)).getLease("it", "totemic.pekko.lease", "me");
            System.out.println("lease " + lease.acquire().toCompletableFuture().get(1, TimeUnit.MINUTES));
            lease.release().toCompletableFuture().get(1, TimeUnit.MINUTES);
        } finally {
            system.terminate();
        }
    }
}
