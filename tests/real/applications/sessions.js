// @ts-check
// The session store of a site, with node-redis: visitors log in, read their session and prolong it, and log out or just leave. Each visitor
// knows what the store has confirmed, so a session that is missing is lost, and one that is there after its end is back from the dead.
//
//     node sessions.js HOST PORT SECONDS
"use strict";

const { connectNodeRedis } = require("./connect");
const { Tally, pause } = require("./tally");
const host = process.argv[2], port = Number(process.argv[3]), seconds = Number(process.argv[4]);

const VISITORS = 64;
const LONG_S = 300; // how long a session lives after it was prolonged: longer than the run
const SHORT_S = 3; // the same for a visitor who leaves without logging out
const LATE_MS = 1000; // a clock may be that wrong

const tally = new Tally();
/** @type {{ key: string, from: number }[]} sessions that must not exist, and since when */
const ended = [];
/** @type {string[]} sessions that must exist */
const living = [];
let until = 0, logins = 0, reads = 0, lost = 0;

/**
 * One visit. An error leaves open whether the store has done it, so it ends the visit, and nobody asks for this session again.
 * @param {any} client
 * @param {string} key
 * @param {number} visit
 * @param {(reply: Promise<any>) => Promise<any>} ask
 */
async function stay(client, key, visit, ask) {
  const leaves = visit % 3 === 0, user = JSON.stringify({ user: key, cart: [] });
  await ask(client.set(key, user, { expiration: { type: "EX", value: LONG_S } }));
  logins++;
  for (let page = 0; page < 5 && Date.now() < until; page++) {
    reads++;
    if ((await ask(client.get(key))) !== user || !(await ask(client.expire(key, LONG_S)))) {
      lost++;
      return;
    }
  }
  if (Date.now() >= until) {
    living.push(key);
  } else if (leaves) {
    if (await ask(client.expire(key, SHORT_S))) ended.push({ key, from: Date.now() + SHORT_S * 1000 + LATE_MS });
    else lost++;
  } else if (await ask(client.del(key))) {
    ended.push({ key, from: Date.now() });
  } else {
    lost++;
  }
}

/**
 * @param {any} client
 * @param {number} visitor
 */
async function visit(client, visitor) {
  /** @param {Promise<any>} reply */
  const ask = async (reply) => {
    const value = await reply;
    tally.succeeded(visitor);
    await pause(20);
    return value;
  };
  for (let number = 0; Date.now() < until; number++) {
    await stay(client, `session:${visitor}:${number}`, number, ask).catch(async (error) => {
      tally.failed(error);
      await pause(20);
    });
  }
}

async function main() {
  const client = await connectNodeRedis(host, port);
  tally.begin();
  until = Date.now() + seconds * 1000;
  await Promise.all(Array.from({ length: VISITORS }, (_, visitor) => visit(client, visitor)));
  tally.end();
  await pause(SHORT_S * 1000 + LATE_MS);
  for (const key of living) if (!(await client.exists(key))) lost++;
  let back = 0;
  for (const { key } of ended) back += await client.exists(key);
  tally.tell({ lost, back }, { logins, reads, ended: ended.length });
}

main();
