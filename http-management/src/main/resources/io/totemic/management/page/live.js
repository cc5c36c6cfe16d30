// Receives what the node tells, and notices when it is gone.

import {authorization} from "./token.js";

const SILENCE_MS = 5000;
const RETRY_MS = 1500;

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
 * cannot make one, `onRefused` with the reason if it wants a token, and `onGone` with the time of the last sign of life
 * when the node is gone. It comes back by itself.
 */
export function listen({onPicture, onTrouble, onRefused, onGone}) {
  let connection = null;
  let isClosed = false;
  let heardMs = Date.now();
  let openedMs = 0;

  async function read(signal) {
    const headers = {Accept: "text/event-stream", ...authorization()};
    const response = await fetch("cluster/live", {headers, signal, cache: "no-store"});
    if (response.status === 401 || response.status === 403) {
      const problem = await response.json().catch(() => ({detail: "the node refuses this browser"}));
      clearInterval(watch);
      onRefused(problem.detail);
      return;
    }
    for await (const {type, data} of eventsOf(response)) {
      heardMs = Date.now();
      if (type === "picture") {
        onPicture(data, response.headers.get("Totemic-Sight"));
      } else if (type === "trouble") {
        onTrouble(data.error);
      }
    }
    throw new Error("the stream has ended");
  }

  function open() {
    connection?.abort();
    connection = new AbortController();
    isClosed = false;
    openedMs = Date.now();
    const {signal} = connection;
    read(signal).catch(() => {
      if (!signal.aborted) {
        isClosed = true;
        onGone(heardMs);
      }
    });
  }

  const watch = setInterval(() => {
    // A process that was stopped keeps its connections, so silence counts too.
    const isSilent = Date.now() - heardMs > SILENCE_MS;
    if (isSilent) {
      onGone(heardMs);
    }
    if ((isClosed || isSilent) && Date.now() - openedMs > (isClosed ? RETRY_MS : SILENCE_MS)) {
      open();
    }
  }, 500);
  open();
}

/** The JSON of a route; null if the node does not answer. */
export async function fetchJson(path) {
  try {
    const response = await fetch(path, {headers: {Accept: "application/json", ...authorization()}});
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}
