import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;

/** A map that is the same on all nodes: a command {@code key=value} answers with the value before. */
class ReplicatedMap implements StateMachine<Map<String, String>, String, String> {

    private static final PayloadCodec<String> TEXT = new PayloadCodec<>() {
        @Override
        public byte[] encode(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(byte[] payload) {
            return new String(payload, StandardCharsets.UTF_8);
        }
    };

    private static final PayloadCodec<Map<String, String>> ENTRIES = new PayloadCodec<>() {
        @Override
        public byte[] encode(Map<String, String> map) {
            return TEXT.encode(map.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + entry.getValue())
                    .collect(Collectors.joining("\n")));
        }

        @Override
        public Map<String, String> decode(byte[] payload) {
            Map<String, String> map = new TreeMap<>();
            TEXT.decode(payload).lines().forEach(line -> put(map, line));
            return map;
        }
    };

    static Behavior<ReplicatedStateMachine.Command<Map<String, String>, String, String>> create(TotemicNode node) {
        return ReplicatedStateMachine.create(
                node, "map", new ReplicatedMap(), ReplicationSettings.ofInMemory(TEXT, ENTRIES).withReplicas(3));
    }

    private static String put(Map<String, String> map, String command) {
        int equals = command.indexOf('=');
        return map.put(command.substring(0, equals), command.substring(equals + 1));
    }

    @Override
    public Map<String, String> initialState() {
        return Map.of();
    }

    @Override
    public Applied<Map<String, String>, String> apply(
            Map<String, String> map, String command, GroupMember sender, Place place) {
        Map<String, String> changed = new TreeMap<>(map);
        String before = put(changed, command);
        return new Applied<>(changed, String.valueOf(before));
    }
}
