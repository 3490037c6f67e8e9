// @ts-check
// Compares what applications have seen on redis-servers and on virtual nodes: for each number the median of all runs, the least and the most.
// Two sides agree when their medians differ by at most a fifth, or when their ranges overlap. The exit status is 1 when some do not.
//
//     node judge.js FILE    lines of compare.sh: the application, "real" or "virtual", and its JSON
"use strict";

const fs = require("fs");

/** @typedef {{ median: number, least: number, most: number }} Summary */

/**
 * @param {number[]} values
 * @returns {Summary}
 */
function summary(values) {
  const sorted = [...values].sort((a, b) => a - b);
  return { median: sorted[sorted.length >> 1], least: sorted[0], most: sorted[sorted.length - 1] };
}

/**
 * @param {Summary} a
 * @param {Summary} b
 */
function agree(a, b) {
  const overlap = a.least <= b.most && b.least <= a.most;
  return overlap || Math.abs(a.median - b.median) * 5 <= Math.max(a.median, b.median);
}

/** @type {Map<string, { real: any[], virtual: any[] }>} */
const applications = new Map();
for (const line of fs.readFileSync(process.argv[2], "utf8").split("\n")) {
  const [, name, side, json] = /^(\S+) (real|virtual) (\{.*)$/.exec(line) || [];
  if (!json) continue;
  const runs = applications.get(name) || { real: [], virtual: [] };
  runs[side === "real" ? "real" : "virtual"].push(JSON.parse(json));
  applications.set(name, runs);
}

/**
 * A row of the table, and whether both sides agree.
 * @param {string} field
 * @param {number[][]} values of real servers and of virtual nodes
 */
function row(field, values) {
  const sides = values.map(summary);
  const cells = sides.map((side) => `${side.median} (${side.least} to ${side.most})`.padEnd(28));
  const same = agree(sides[0], sides[1]);
  return { text: `  ${field.padEnd(18)}${cells.join("")}`, same };
}

let different = 0;
for (const [name, { real, virtual }] of applications) {
  console.log(`\n${name.padEnd(20)}${"redis-servers".padEnd(28)}virtual nodes`);
  if (!real.length || !virtual.length) {
    console.log("  one side has no result");
    different++;
    continue;
  }
  for (const field of Object.keys(real[0]).filter((key) => typeof real[0][key] === "number")) {
    const { text, same } = row(field, [real, virtual].map((runs) => runs.map((run) => run[field])));
    console.log(text + (same ? "agree" : "DIFFER"));
    if (!same) different++;
  }
  // how much work was done tells more of the machine than of the servers
  for (const field of Object.keys(real[0].work).filter((key) => typeof real[0].work[key] === "number")) {
    console.log(row(field, [real, virtual].map((runs) => runs.map((run) => run.work[field]))).text);
  }
}
process.exit(different || applications.size === 0 ? 1 : 0);
