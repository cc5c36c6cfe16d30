// Whether the work in each queue moves.

import {html} from "./dom.js";
import {sizeOf} from "./fill.js";
import {PagedTable} from "./table.js";
import {at, count, length, sentence} from "./words.js";

const RATE_MS = 60_000;
/** A deploy may leave a queue without a consumer for a moment. The status of the node waits as long. */
const UNATTENDED_S = 30;

/** By the name of a queue and of a total, the values that this page has seen in about the last minute. */
const totals = new Map();

const number = (value) => value?.toLocaleString("en");
const noted = (isTrouble, text) => (isTrouble ? html("b", {class: "attention"}, text) : text);
const isStuck = (counts) => counts.unattended > 0 && counts.oldestSeconds >= UNATTENDED_S;

/** A total, with its rate while it grows. */
function total({name, counts}, key) {
  if (counts[key] === undefined) {
    return null;
  }
  const now = {value: counts[key], ms: performance.now()};
  const id = `${key} ${name}`;
  const seen = (totals.get(id) ?? []).filter((then) => now.ms - then.ms < RATE_MS && then.value <= now.value);
  totals.set(id, [...seen, now]);
  const first = seen[0] ?? now;
  if (first.value === now.value || now.ms - first.ms < 1000) {
    return number(now.value);
  }
  const perSecond = (1000 * (now.value - first.value)) / (now.ms - first.ms);
  const rate = perSecond < 1 ? `${Math.round(60 * perSecond)}/min` : `${count(perSecond)}/s`;
  return html("span", {}, `${number(now.value)} `, html("span", {class: "whole rate"}, `+${rate}`));
}

function nextRun({counts: {nextRunSeconds, late}}) {
  const parts = [nextRunSeconds && at(1000 * nextRunSeconds), late && `${late} late`].filter(Boolean);
  return parts.length === 0 ? null : noted(late > 0, parts.join(", "));
}

/** `remark` says what is unusual about a replica. */
export function queueTable(remark) {
  return new PagedTable({
    id: "queues",
    title: "Queues",
    route: "replicas",
    query: "&kind=queue",
    columns: {
      Name: (queue) => queue.name,
      Waiting: ({counts}) => number(counts.waiting),
      Ready: ({counts}) => noted(isStuck(counts), number(counts.ready)),
      "Oldest ready": ({counts}) => (counts.ready > 0 ? length(1000 * counts.oldestSeconds) : null),
      Claimed: ({counts}) => number(counts.claimed),
      Dead: ({counts}) => noted(counts.dead > 0, number(counts.dead)),
      Consumers: ({counts}) =>
        counts.failing > 0
          ? noted(true, `${number(counts.consumers)}, ${counts.failing} failing`)
          : noted(isStuck(counts), number(counts.consumers)),
      Put: (queue) => total(queue, "put"),
      Done: (queue) => total(queue, "done"),
      Failed: (queue) => total(queue, "failed"),
      "Next run": nextRun,
      Size: sizeOf,
      Note: remark,
    },
    notes: (queue) => queue.warnings.map(sentence),
  });
}
