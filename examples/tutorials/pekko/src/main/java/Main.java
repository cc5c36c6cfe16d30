import io.totemic.Totemic;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

public class Main {
    public static void main(String[] args) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "greetings");
        Totemic totemic = Totemic.get(system);
        totemic.start().toCompletableFuture().join();
        totemic.spawn(Greeter.create(totemic, System.out::println), "greeter");
        ManagementServer.serve(totemic, ManagementSettings.at("127.0.0.1", 7625 + totemic.self().value()));
    }
}
