import io.totemic.TotemicNode;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

public class Greeter {
    /** Spawn this on each node. The greeting actor then runs on one of them. */
    public static Behavior<ClusterSingleton.Command<String>> create(TotemicNode node, Consumer<String> out) {
        Behavior<String> greeting = Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay("hello from node " + node.self(), Duration.ofSeconds(1));
            return Behaviors.receiveMessage(text -> {
                out.accept(text);
                return Behaviors.same();
            });
        });
        return ClusterSingleton.create(node, "greeter", token -> greeting);
    }
}
