// Whether the work in each queue moves.

import {html} from "./dom.js";
import {sizeOf} from "./fill.js";
import {PagedTable} from "./table.js";
import {at, count, length, sentence} from "./words.js";

/** A deploy may leave a queue without a consumer for a moment. The status of the node waits as long. */
const UNATTENDED_S = 30;

const number = (value) => value?.toLocaleString("en");
const noted = (isTrouble, text) => (isTrouble ? html("b", {class: "attention"}, text) : text);
const isStuck = (counts) => counts.unattended > 0 && counts.oldestSeconds >= UNATTENDED_S;

/** A total, with what the node has seen it gain in the last minute. */
function total({counts}, key) {
  const gained = counts[`${key}LastMinute`];
  if (gained === undefined) {
    return number(counts[key]);
  }
  const span = counts.watchedSeconds ? ` in ${counts.watchedSeconds} s` : "/min";
  return html("span", {}, `${number(counts[key])} `, html("span", {class: "whole rate"}, `+${count(gained)}${span}`));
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
    query: {kind: "queue"},
    noun: "queue",
    hasSizes: true,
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
