// Numbers and times as people read them.

const COMPACT = new Intl.NumberFormat("en", {notation: "compact", maximumSignificantDigits: 3});

/** The clock of the node, and the formats of its time zone. */
let clock = null;

/** All times are those of the node, because its sentences and its log have them. */
export function setClock(atMs, timeZone) {
  const format = (parts) => new Intl.DateTimeFormat("en-GB", {...parts, hourCycle: "h23", timeZone});
  const minutes = {hour: "2-digit", minute: "2-digit"};
  if (clock?.timeZone !== timeZone) {
    clock = {
      timeZone,
      date: format({}),
      today: format({...minutes, second: "2-digit"}),
      earlier: format({...minutes, day: "numeric", month: "short"}),
    };
  }
  clock.atMs = atMs;
}

/** The time of the node at its last picture. */
export function nowMs() {
  return clock.atMs;
}

/** The time of day, or the day as well if it was not today. */
export function at(ms) {
  return (clock.date.format(ms) === clock.date.format(clock.atMs) ? clock.today : clock.earlier).format(ms);
}

/** A length of time, for example "3 h 12 min". */
export function length(ms) {
  const seconds = Math.floor(ms / 1000);
  const units = [
    [86400, "d"],
    [3600, "h"],
    [60, "min"],
    [1, "s"],
  ];
  const first = units.findIndex(([size]) => seconds >= size);
  if (first < 0) {
    return "under 1 s";
  }
  const [size, unit] = units[first];
  const rest = first < 2 ? Math.floor((seconds % size) / units[first + 1][0]) : 0;
  return `${Math.floor(seconds / size)} ${unit}` + (rest > 0 ? ` ${rest} ${units[first + 1][1]}` : "");
}

/** A number with at most three digits, for example "12.3K". */
export function count(number) {
  return COMPACT.format(number);
}

/** A short time in µs, for example "1.2 ms". */
export function micros(us) {
  const [size, unit] = us >= 1e6 ? [1e6, "s"] : us >= 1e3 ? [1e3, "ms"] : [1, "µs"];
  return `${Number((us / size).toPrecision(us >= 1e3 ? 2 : 3))} ${unit}`;
}

/** "node 1" or "nodes 1, 2 and 3". */
export function nodes(ids) {
  const last = ids.length - 1;
  return ids.length === 1 ? `node ${ids[0]}` : `nodes ${ids.slice(0, last).join(", ")} and ${ids[last]}`;
}

/** The text with a capital letter at its beginning. */
export function sentence(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
