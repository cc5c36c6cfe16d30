// Receives what the node tells, and notices when it is gone.

import {authorization} from "./token.js";

const SILENCE_MS = 5000;
const RETRY_MS = 1500;
const GLANCE_MS = 10_000;
const ANSWER_MS = 20_000;

/** The data of each server-sent event with its type. EventSource cannot send a token. */
async function* eventsOf(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const events = (rest + part.value).split("\n\n");
    rest = events.pop();
    for (const event of events) {
      const lines = event.split("\n");
      const field = (name) => lines.find((line) => line.startsWith(`${name}:`))?.slice(name.length + 1);
      if (field("data") !== undefined) {
        yield {type: field("event")?.trim(), data: JSON.parse(field("data"))};
      }
    }
  }
}

/**
 * Calls `onPicture` with each new picture and what the node lets this page see, `onTrouble` with the reason if the node
 * cannot make one, `onRefused` with the reason if it wants a token, and `onGone` with the length of the silence when
 * the node is gone. It comes back by itself.
 *
 * A browser has only six connections to a node. So a hidden tab gives up its stream, which `onPaused` hears, and takes
 * one picture now and then for its title.
 */
export function listen({onPicture, onTrouble, onRefused, onGone, onPaused}) {
  let connection = null;
  /** "open", "closed" by the node, "paused" or "refused". */
  let state = "open";
  let heardMs = Date.now();
  /** When the last pause has ended: silence in a pause says nothing. */
  let resumedMs = 0;
  let openedMs = 0;

  async function read(signal) {
    const headers = {Accept: "text/event-stream", ...authorization()};
    const response = await fetch("cluster/live", {headers, signal, cache: "no-store"});
    if (response.status === 401 || response.status === 403) {
      state = "refused";
      onRefused(await reasonOf(response));
      return;
    }
    for await (const {type, data} of eventsOf(response)) {
      heardMs = Date.now();
      if (type === "picture") {
        onPicture(data, response.headers.get("Totemic-Sight"));
      } else if (type === "trouble") {
        onTrouble(data.error);
      }
      if (document.hidden) {
        pause();
        return;
      }
    }
    throw new Error("the stream has ended");
  }

  function open() {
    connection?.abort();
    connection = new AbortController();
    openedMs = Date.now();
    resumedMs = state === "paused" ? openedMs : resumedMs;
    state = "open";
    const {signal} = connection;
    read(signal).catch(() => {
      if (!signal.aborted) {
        state = "closed";
        onGone(Date.now() - heardMs);
      }
    });
  }

  function pause() {
    connection.abort();
    state = "paused";
    onPaused();
  }

  function check() {
    // A process that was stopped keeps its connections, so silence counts too.
    const isSilent = Date.now() - Math.max(heardMs, resumedMs) > SILENCE_MS;
    const ageMs = Date.now() - openedMs;
    if (state === "paused") {
      if (!document.hidden || ageMs > GLANCE_MS) {
        open();
      }
    } else if (state !== "refused") {
      if (isSilent) {
        onGone(Date.now() - heardMs);
      }
      if (state === "closed" ? ageMs > RETRY_MS : isSilent && ageMs > SILENCE_MS) {
        open();
      }
    }
  }

  setInterval(check, 500);
  document.addEventListener("visibilitychange", check);
  open();
}

async function reasonOf(response) {
  const problem = await response.json().catch(() => null);
  return problem?.detail ?? `the node answers with status ${response.status}`;
}

/** The JSON of a route as `data`, or else the `reason` why there is none. */
export async function fetchJson(path) {
  try {
    const headers = {Accept: "application/json", ...authorization()};
    const response = await fetch(path, {headers, signal: AbortSignal.timeout(ANSWER_MS)});
    return response.ok ? {data: await response.json()} : {data: null, reason: await reasonOf(response)};
  } catch {
    return {data: null, reason: "the node does not answer"};
  }
}
