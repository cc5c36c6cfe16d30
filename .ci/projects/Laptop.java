/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import io.totemic.embedded.EmbeddedNode;
import io.totemic.simulation.junit.LocalCluster;
import java.util.List;
import java.util.Map;

/** What JUnit does with a LocalCluster, through a cut and a restart of all nodes. */
public class Laptop {
    /** Enough for each node to replace the file of the map. */
    private static final int LARGE_WRITES = 100;

    public static void main(String[] arguments) throws Exception {
        LocalCluster cluster = LocalCluster.ofNodes(3);
        try {
            cluster.beforeEach(null);
            List<Map<String, String>> maps = open(cluster);
            for (int i = 0; i < LARGE_WRITES; i++) {
                maps.get(i % 3).put("large", "x".repeat(200_000) + i);
            }
            maps.get(0).put("sold", "1");
            System.out.println("before the cut: sold " + maps.get(2).get("sold"));

            cluster.isolate(1);
            maps.get(1).put("sold", "2");
            cluster.heal().awaitReady();
            cluster.stop(1).stop(2).stop(3);
            List.of(1, 2, 3).forEach(cluster::start);
            System.out.println("after the restart: sold " + open(cluster).get(0).get("sold"));
        } finally {
            cluster.afterEach(null);
        }
    }

    private static List<Map<String, String>> open(LocalCluster cluster) {
        return cluster.nodes().stream().map(Laptop::open).toList();
    }

    private static Map<String, String> open(EmbeddedNode node) {
        return node.map("seats", String.class, String.class).asMap();
    }
}
