package shop;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LeaderElection;
import java.util.concurrent.ConcurrentMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@EnableScheduling
@RestController
public class Shop {
    private final ConcurrentMap<String, Long> orders;
    private final LeaderElection reporter;

    public Shop(EmbeddedNode node) {
        orders = node.map("orders", String.class, Long.class).asMap();
        reporter = node.election("reporter");
    }

    @PostMapping("/orders/{product}")
    public String order(@PathVariable String product) {
        return product + ": " + orders.merge(product, 1L, Long::sum) + "\n";
    }

    @Scheduled(fixedDelay = 2000)
    public void report() {
        if (reporter.isLeader()) {
            System.out.println("this instance writes the report");
        }
    }

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }
}
