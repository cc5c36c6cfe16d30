import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

class GreeterTest {
    @SimulatedTest(nodes = 3, seeds = 10)
    void onlyTheMajorityGreets(SimulatedCluster cluster) {
        Set<String> heard = new TreeSet<>();
        cluster.spawnOnEach("greeter", node -> Greeter.create(node, heard::add));
        cluster.start().awaitOneRing().runFor(Duration.ofSeconds(20));

        cluster.partition(nodes(1), nodes(2, 3)).runFor(Duration.ofSeconds(30));
        heard.clear();
        cluster.runFor(Duration.ofSeconds(5));

        cluster.expectNotQuorate(1).expectQuorate(2, 3);
        assertEquals(1, heard.size());
        assertFalse(heard.contains("hello from node 1"));
    }
}
