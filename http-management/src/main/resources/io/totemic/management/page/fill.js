// How full something with a limit is, as a bar and in words.

import {html} from "./dom.js";

const KIB = 1024;
const MIB = 1024 * KIB;
const NEARLY_FULL = 0.8;
/** Below this share of its limit, a state shows only its size: the budget of all is then the nearer limit. */
const NOTABLE = 0.1;

const inUnit = (bytes, unit) => Number((bytes / unit).toFixed(1));
const unitOf = (bytes) => (bytes < KIB ? [1, "B"] : bytes < MIB ? [KIB, "KiB"] : [MIB, "MiB"]);
const size = (bytes) => `${inUnit(bytes, unitOf(bytes)[0])} ${unitOf(bytes)[1]}`;

/** Whether the limit of a state or budget is worth a look. */
export function isNotable({usedBytes, limitBytes, refusals}) {
  return limitBytes > 0 && (usedBytes >= NOTABLE * limitBytes || refusals > 0);
}

/** For example "51.5 of 64 MiB" after a bar. A topic is meant to fill up. */
function fill({usedBytes, limitBytes, refusals, dropsOldest}) {
  const [unit] = unitOf(limitBytes);
  const isNearlyFull = !dropsOldest && usedBytes >= NEARLY_FULL * limitBytes;
  const words = `${usedBytes < unit ? size(usedBytes) : inUnit(usedBytes, unit)} of ${size(limitBytes)}`;
  const notes = [isNearlyFull ? ", nearly full" : "", refusals > 0 ? `, ${refusals} refused` : ""];
  return html(
    "span",
    {class: isNearlyFull ? "fill attention" : "fill"},
    html("progress", {value: usedBytes, max: limitBytes, "aria-hidden": "true"}),
    html("span", {}, words + notes.join("")),
  );
}

/** The size of a state, with its limit if that is near. */
export function sizeOf(state) {
  if (state.usedBytes === null) {
    return null;
  }
  return isNotable(state) ? fill(state) : html("span", {class: "whole"}, size(state.usedBytes));
}

/** Shows a budget of the status in that element. */
export function drawBudget(element, title, status, name) {
  const budget = status.budgets.find((each) => each.name === name);
  element.hidden = !(budget?.limitBytes > 0);
  if (!element.hidden) {
    element.replaceChildren(html("span", {}, title), fill(budget));
  }
}
