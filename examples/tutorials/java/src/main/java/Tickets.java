import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LockLostException;
import io.totemic.map.NotDoneException;
import java.nio.file.Path;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

public class Tickets {
    public static void main(String[] args) throws InterruptedException {
        EmbeddedNode node = EmbeddedNode.builder("tickets")
                .peers("127.0.0.1:5401", "127.0.0.1:5402", "127.0.0.1:5403")
                .self("127.0.0.1:540" + args[0])
                .keyFile(Path.of("authkey"))
                .stateDirectory(Path.of(System.getProperty("user.home"), "totemic-tutorial", "tickets-" + args[0]))
                .start();
        ConcurrentMap<String, Long> counters = node.map("counters", String.class, Long.class).asMap();
        FencedLock printer = node.lock("printer");

        while (!node.locks().isClosed()) {
            try {
                if (node.isReady() && printer.tryLock(5, TimeUnit.SECONDS)) {
                    try {
                        System.out.println("ticket " + counters.merge("sold", 1L, Long::sum));
                        Thread.sleep(1000); // printing takes a second
                    } finally {
                        printer.unlock();
                    }
                } else {
                    System.out.println("waiting for other nodes");
                    Thread.sleep(1000);
                }
            } catch (LockLostException | NotDoneException | IllegalStateException e) {
                System.out.println("stopped: " + e.getMessage());
                Thread.sleep(1000);
            }
        }
    }
}
