// @ts-check
// A shop: eight workers write orders, one after the other, and read them all at the end.
//
//     node orders.js HOST PORT SECONDS ioredis|node-redis
"use strict";

const { connectIoredis, connectNodeRedis } = require("./connect");
const { Tally, pause } = require("./tally");
const host = process.argv[2], port = Number(process.argv[3]), seconds = Number(process.argv[4]), library = process.argv[5];

async function main() {
  const client = library === "ioredis" ? connectIoredis(host, port) : await connectNodeRedis(host, port);
  const tally = new Tally(), start = Date.now(), until = start + seconds * 1000;
  /** @type {string[]} */
  const written = [];
  /** Orders written in each second. */
  const rate = Array.from({ length: seconds }, () => 0);
  /** @param {number} worker */
  async function work(worker) {
    for (let order = 0; Date.now() < until; order++) {
      const key = `order:${worker}:${order}`;
      try {
        await client.set(key, "paid");
        written.push(key);
        rate[Math.min(seconds - 1, Math.floor((Date.now() - start) / 1000))]++;
        tally.succeeded(worker);
      } catch (error) {
        tally.failed(error);
      }
      await pause(5);
    }
  }
  tally.begin();
  await Promise.all([0, 1, 2, 3, 4, 5, 6, 7].map(work));
  tally.end();
  let lost = 0;
  for (const key of written) if ((await client.get(key).catch(() => "?")) === null) lost++;
  tally.tell({ lost }, { written: written.length, rate: rate.join(" ") });
}

main();
