// How full something with a limit is, as a bar and in words.

import {html} from "./dom.js";

const KIB = 1024;
const MIB = 1024 * KIB;
const NEARLY_FULL = 0.8;

const inUnit = (bytes, unit) => Number((bytes / unit).toFixed(1));
const unitOf = (bytes) => (bytes < MIB ? [KIB, "KiB"] : [MIB, "MiB"]);

/** For example "51.5 of 64 MiB" after a bar; without a limit only the size. A topic is meant to fill up. */
export function fill(bytes, limitBytes, refusals, isFullNormal = false) {
  const [unit, name] = unitOf(limitBytes ?? bytes);
  if (limitBytes === null) {
    return html("span", {}, `${inUnit(bytes, unit)} ${name}`);
  }
  const isNearlyFull = !isFullNormal && bytes >= NEARLY_FULL * limitBytes;
  const words = `${inUnit(bytes, unit)} of ${inUnit(limitBytes, unit)} ${name}`;
  const notes = [isNearlyFull ? ", nearly full" : "", refusals > 0 ? `, ${refusals} refused` : ""];
  return html(
    "span",
    {class: isNearlyFull ? "fill attention" : "fill"},
    html("progress", {value: bytes, max: limitBytes, "aria-hidden": "true"}),
    html("span", {}, words + notes.join("")),
  );
}

/** Shows a budget of the status in that element. */
export function drawBudget(element, title, status, name) {
  const budget = status.budgets.find((each) => each.name === name);
  element.hidden = !(budget?.limitBytes > 0);
  if (!element.hidden) {
    element.replaceChildren(html("span", {}, title), fill(budget.usedBytes, budget.limitBytes, budget.refusals));
  }
}
