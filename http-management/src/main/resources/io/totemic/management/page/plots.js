// Rates and times of the last ten minutes as small line plots that share their time and their reading line.

import {byId, html, svg, setText} from "./dom.js";
import {at, count, micros, nowMs} from "./words.js";

const WIDTH = 320;
const HEIGHT = 110;
const TOP = 8;
const MINUTE_MS = 60_000;
const SPANS_MS = [1, 2, 5, 10].map((minutes) => minutes * MINUTE_MS);
const GAP_MS = 5000;

/** Samples are a second apart, so a longer step may have skipped one. */
const STEP_MAX_MS = 1900;
const FAILURES = ["full", "refused", "unavailable", "unknown"];

/** Times differ by powers of ten, so their axis is logarithmic. */
function times(title, key) {
  const lines = [
    [`${key}P99Us`, "p99"],
    [`${key}P50Us`, "median"],
  ];
  return {title, show: micros, isLogarithmic: true, isOptional: true, lines};
}

/** A line for each outcome that has occurred, with the name that it has in the metrics. */
function outcomes(title, key, names, others = {}) {
  const lines = [...names.map((name) => [`${key}.${name}`, name]), ...Object.entries(others)];
  return {title, show: count, isOptional: true, hasOptionalLines: true, lines};
}

const PLOTS = [
  {
    title: "Messages per second",
    show: count,
    lines: [
      ["deliveredMessages", "delivered"],
      ["sentMessages", "sent here"],
    ],
  },
  {title: "Bytes per second", show: count, lines: [["deliveredBytes", "delivered"]]},
  {...times("Turn of the token", "rotation"), isOptional: false},
  {...times("Until all have a message", "safe"), isOptional: false},
  // The plots of the service are shown only once they have something to show.
  outcomes("Calls of clients per second", "outcomes", ["done", "unmet", "session-ended"], {
    heartbeats: "of them heartbeats",
  }),
  outcomes("Refused or failed calls of clients per second", "outcomes", [...FAILURES, "not-allowed"], {
    refusedRequests: "refused requests",
  }),
  times("Time of a call of a client", "call"),
  outcomes("Calls of the application per second", "localOutcomes", ["done", "unmet", "abandoned"]),
  outcomes("Refused or failed calls of the application per second", "localOutcomes", FAILURES),
  times("Time of a call of the application", "local"),
  times("Time of a sync to disk", "sync"),
  {
    title: "Handshakes per second",
    show: count,
    isOptional: true,
    lines: [
      ["handshakes", "established"],
      ["failedHandshakes", "failed"],
    ],
  },
];

/** The figures of a sample by the keys of the lines. It names only the outcomes that have occurred. */
function flat(sample) {
  const figures = {...sample, ...sample.service};
  for (const [key] of PLOTS.flatMap((plot) => plot.lines).filter(([key]) => key.includes("."))) {
    const [counts, outcome] = key.split(".");
    figures[key] = sample.service[counts][outcome] ?? 0;
  }
  return figures;
}

export class Plots {
  #samples = [];
  #drawn;
  #readMs = null;
  #spanMs = SPANS_MS.at(-1);

  constructor(place) {
    this.#drawn = PLOTS.map((plot) => this.#create(plot, place));
  }

  /** Replaces all samples. */
  reset(samples) {
    this.#samples = samples.map(flat);
    this.#draw();
  }

  /** Whether no sample can lie between the last one and this one. */
  isNext(sample) {
    const last = this.#samples.at(-1);
    return sample === null || (last !== undefined && Math.abs(sample.atMs - last.atMs) < STEP_MAX_MS);
  }

  /** Adds the latest sample. */
  add(sample) {
    if (sample) {
      // Later samples exist if the clock of the node has been set back.
      const isShown = (each) => each.atMs < sample.atMs && each.atMs > sample.atMs - SPANS_MS.at(-1);
      this.#samples = [...this.#samples.filter(isShown), flat(sample)];
    }
    this.#draw();
  }

  #create(plot, place) {
    const values = plot.lines.map(([, name], index) => {
      const value = html("b", {});
      return {value, item: html("span", {class: `value line${index}`}, value, ` ${name}`)};
    });
    const drawing = svg("svg", {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", preserveAspectRatio: "none"});
    const [top, bottom] = ["top", "bottom"].map((end) => html("span", {class: end}));
    const time = html("span", {class: "time"});
    const figure = html(
      "figure",
      {},
      html("figcaption", {}, plot.title),
      html("div", {class: "values"}, ...values.map(({item}) => item)),
      html("div", {class: "plot"}, drawing, top, bottom, time),
    );
    drawing.addEventListener("pointermove", (event) => {
      const box = drawing.getBoundingClientRect();
      this.#readMs = this.#endMs() - this.#spanMs * (1 - (event.clientX - box.left) / box.width);
      this.#draw();
    });
    drawing.addEventListener("pointerleave", () => {
      this.#readMs = null;
      this.#draw();
    });
    place.append(figure);
    return {plot, figure, drawing, top, bottom, time, values};
  }

  #endMs() {
    return this.#samples.at(-1)?.atMs ?? nowMs();
  }

  /** How much time is shown: of a node that has just started, no more than there is. */
  #chooseSpan(endMs) {
    const knownMs = endMs - (this.#samples[0]?.atMs ?? endMs);
    this.#spanMs = SPANS_MS.find((spanMs) => spanMs >= knownMs) ?? SPANS_MS.at(-1);
    const minutes = this.#spanMs / MINUTE_MS;
    setText(byId("rates-title"), minutes === 1 ? "Last minute" : `Last ${minutes} minutes`);
  }

  #draw() {
    const endMs = this.#endMs();
    this.#chooseSpan(endMs);
    const read = this.#readMs === null ? this.#samples.at(-1) : nearest(this.#samples, this.#readMs);
    for (const {plot, figure, drawing, top, bottom, time, values} of this.#drawn) {
      const measured = this.#samples.flatMap((sample) => plot.lines.map(([key]) => sample[key] ?? 0));
      const highest = Math.max(0, ...measured);
      figure.hidden = Boolean(plot.isOptional) && highest === 0;
      const axis = plot.isLogarithmic ? logarithmic(measured.filter((value) => value > 0)) : linear(highest);
      const x = (sample) => WIDTH * (1 - (endMs - sample.atMs) / this.#spanMs);
      const y = (value) => HEIGHT - 1 - (HEIGHT - TOP - 1) * axis.share(value);
      const parts = [svg("path", {class: "grid", d: axis.marks.map((mark) => `M0 ${y(mark)}H${WIDTH}`).join("")})];
      plot.lines.forEach(([key], index) => {
        const {item} = values[index];
        item.hidden = Boolean(plot.hasOptionalLines) && !this.#samples.some((sample) => sample[key] > 0);
        if (!item.hidden) {
          const {line, dots} = path(this.#samples, key, x, y);
          parts.push(svg("path", {class: `line line${index}`, d: line}));
          parts.push(svg("path", {class: `line dots line${index}`, d: dots}));
        }
      });
      if (this.#readMs !== null && read) {
        parts.push(svg("path", {class: "reading", d: `M${x(read)} ${TOP}V${HEIGHT}`}));
      }
      drawing.replaceChildren(...parts);
      setText(top, highest > 0 ? plot.show(axis.marks.at(-1)) : "");
      setText(bottom, highest > 0 && plot.isLogarithmic ? plot.show(axis.marks[0]) : "");
      setText(time, this.#readMs !== null && read ? at(read.atMs) : "");
      values.forEach(({value}, index) => {
        const shown = read?.[plot.lines[index][0]] ?? null;
        setText(value, shown === null ? "–" : plot.show(shown));
      });
      const legend = values.filter(({item}) => !item.hidden).map(({item}) => item.textContent);
      drawing.setAttribute("aria-label", `${plot.title}: ${legend.join(", ")}; highest ${plot.show(highest)}`);
    }
  }
}

function nearest(samples, ms) {
  return samples.reduce(
    (best, sample) => (!best || Math.abs(sample.atMs - ms) < Math.abs(best.atMs - ms) ? sample : best),
    undefined,
  );
}

/** A line that is interrupted where nothing was measured, and dots for the samples that have no neighbour. */
function path(samples, key, x, y) {
  const runs = [];
  let lastMs = -Infinity;
  for (const sample of samples.filter((each) => each[key] !== null)) {
    if (sample.atMs - lastMs > GAP_MS) {
      runs.push([]);
    }
    runs.at(-1).push(`${x(sample).toFixed(1)} ${y(sample[key]).toFixed(1)}`);
    lastMs = sample.atMs;
  }
  return {
    line: runs.map((run) => (run.length > 1 ? `M${run.join("L")}` : "")).join(""),
    dots: runs.map((run) => (run.length === 1 ? `M${run[0]}h0` : "")).join(""),
  };
}

/** An axis from 0 to the next number that is 1, 2 or 5 times a power of ten. */
function linear(highest) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, highest)));
  const top = [1, 2, 5, 10].map((step) => step * power).find((step) => step >= highest);
  return {marks: [0, top / 2, top], share: (value) => value / top};
}

/** An axis between two powers of ten, with a mark at each. */
function logarithmic(values) {
  const from = Math.floor(Math.log10(Math.min(1000, ...values)));
  const to = Math.max(from + 1, Math.ceil(Math.log10(Math.max(1000, ...values))));
  const marks = Array.from({length: to - from + 1}, (_, index) => 10 ** (from + index));
  return {marks, share: (value) => (Math.log10(Math.max(value, marks[0])) - from) / (to - from)};
}
