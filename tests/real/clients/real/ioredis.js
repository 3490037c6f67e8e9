// @ts-check
// ioredis for `build/habits`: a command a line comes in, "ok" or "failed" goes out.
//
//     node ioredis.js PORT primaries|replicas TIMEOUT_MS
"use strict";

const path = require("path");
const readline = require("readline");
const { Cluster } = require(path.resolve("build/npm/node_modules/ioredis"));

/** @param {string} word tells build/habits */
function say(word) {
  process.stdout.write(word + "\n");
}

/**
 * Sends what it reads, as a user of the library would.
 * @param {number} port of the node to begin with
 * @param {string} reads "primaries" or "replicas"
 * @param {number} timeout ms, 0 for the library's own
 */
function main(port, reads, timeout) {
  const client = new Cluster([{ host: "127.0.0.1", port }], {
    scaleReads: reads === "replicas" ? "slave" : "master",
    redisOptions: timeout > 0 ? { commandTimeout: timeout } : {},
  });
  client.on("error", () => {});
  client.once("ready", () => say("ready"));
  readline.createInterface({ input: process.stdin }).on("line", (/** @type {string} */ line) => {
    const [name, ...words] = line.split(" ");
    client[name.toLowerCase()](...words).then(
      () => say("ok"),
      () => say("failed")
    );
  });
}

main(Number(process.argv[2]), process.argv[3], Number(process.argv[4]));
