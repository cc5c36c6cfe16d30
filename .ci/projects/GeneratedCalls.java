/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.ClientApi;

/** Makes the example of each call with a generated client. The arguments are the document, a URL and a token. */
public final class GeneratedCalls {
    private static final List<String> VALUES = List.of(
            "'text'",
            "'17'",
            "true",
            "1798763095831",
            "{'int':7}",
            "{'long':'9007199254740993'}",
            "{'bytes':'AQL/'}",
            "{'uuid':'123e4567-e89b-12d3-a456-426614174000'}",
            "{'base64':'CQkJ'}",
            "{'typed':{'total':{'$decimal':'19.90'}}}");

    private final ObjectMapper json;
    private final ClientApi api;

    private GeneratedCalls(final String url, final String token) {
        final ApiClient client = new ApiClient();
        client.updateBaseUri(url);
        client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + token));
        json = client.getObjectMapper();
        api = new ClientApi(client);
    }

    public static void main(final String[] arguments) throws Exception {
        final GeneratedCalls calls = new GeneratedCalls(arguments[1], arguments[2]);
        calls.sendEachForm();
        System.out.println(calls.makeEachCall(calls.json.readTree(new File(arguments[0]))) + " calls were made");
    }

    /** The request and the answer both pass through the generated classes. Any status but 200 is thrown. */
    private JsonNode call(final String name, final String body) throws Exception {
        final Method method = Arrays.stream(ClientApi.class.getMethods())
                .filter(each -> each.getName().equalsIgnoreCase("client" + name.replace("-", "")))
                .filter(each -> each.getParameterCount() == 3)
                .findFirst()
                .orElseThrow();
        final Object request =
                json.readValue(body.replace('\'', '"'), json.constructType(method.getGenericParameterTypes()[2]));
        final JsonNode answer = json.readTree(json.writeValueAsString(method.invoke(api, null, "typed", request)));
        if (answer.findValue("answer") == null) {
            throw new AssertionError(name + " was answered with " + answer);
        }
        return answer;
    }

    private void sendEachForm() throws Exception {
        for (final String value : VALUES) {
            call("write", "{'map':'forms','create':true,'changes':[{'key':'k','value':" + value + "}]}");
            final JsonNode read = call("get", "{'map':'forms','key':'k'}").at("/entries/0/value");
            if (!read.equals(json.readTree(value.replace('\'', '"')))) {
                throw new AssertionError(value + " has come back as " + read);
            }
        }
    }

    /** A new election grants nothing for some seconds, and each call waits for up to five. */
    private void lead(final String session) throws Exception {
        JsonNode lock;
        do {
            lock = call("acquire", "{'session':'" + session + "','id':2,'election':'reporter'}");
        } while (lock.get("state").asText().equals("WAITING"));
    }

    private int makeEachCall(final JsonNode document) throws Exception {
        String session = "";
        String resumable = call("open-session", "{'timeoutMs':60000}").get("session").asText();
        int made = 0;
        for (final var path : document.get("paths").properties()) {
            if (!path.getKey().startsWith("/client/")) {
                continue;
            }
            final String name = path.getKey().substring("/client/".length());
            if (name.equals("publish-value")) {
                lead(session);
            }
            final JsonNode example = path.getValue().at("/post/requestBody/content/application~1json/example");
            final JsonNode answer =
                    call(name, example.toString().replace("SESSION", session).replace("RESUMABLE", resumable));
            if (name.equals("resume-session")) {
                resumable = answer.get("session").asText();
            } else {
                session = answer.path("session").asText(session);
            }
            made++;
        }
        return made;
    }
}
