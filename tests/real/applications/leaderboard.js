// @ts-check
// The leaderboards of a game, with node-redis: a board of all points and one of the best rounds for each world. Players add points in pipelines
// and in transactions. At the end the boards are compared with what they have confirmed.
//
//     node leaderboard.js HOST PORT SECONDS
"use strict";

const { connectNodeRedis } = require("./connect");
const { Tally, pause } = require("./tally");
const host = process.argv[2], port = Number(process.argv[3]), seconds = Number(process.argv[4]);

const WORLDS = 64; // world8 and world43 are in slots that the reshard moves
const PLAYERS = 20;

const tally = new Tally();
let until = 0, rounds = 0, disorder = 0;

/** @typedef {{ sure: number, perhaps: number, best: number, tried: number }} Score points and best round: confirmed, and with those of failed requests */

/**
 * The players of a world play round after round.
 * @param {any} client
 * @param {number} world
 * @param {Score[]} scores
 */
async function play(client, world, scores) {
  const total = `points:{world${world}}`, best = `best:{world${world}}`;
  for (let round = 0; Date.now() < until; round++) {
    const player = (round * 7) % PLAYERS, points = 1 + ((round * 31 + world) % 97), value = `player${player}`, score = scores[player];
    score.perhaps += points;
    score.tried = Math.max(score.tried, points);
    const requests = client.multi().zIncrBy(total, points, value).zAdd(best, { score: points, value }, { comparison: "GT" }).zRank(total, value);
    requests.zRangeWithScores(total, 0, 2, { REV: true });
    try {
      const replies = await (round % 2 ? requests.exec() : requests.execAsPipeline());
      for (const reply of replies) if (reply instanceof Error) throw reply;
      score.sure += points;
      score.best = Math.max(score.best, points);
      rounds++;
      const top = replies[3].map((/** @type {{ score: number }} */ entry) => entry.score);
      if (replies[2] === null || top.some((/** @type {number} */ one, /** @type {number} */ i) => i && one > top[i - 1])) disorder++;
      tally.succeeded(world);
    } catch (error) {
      tally.failed(error);
    }
    await pause(50);
  }
}

async function main() {
  const client = await connectNodeRedis(host, port);
  const scores = Array.from({ length: WORLDS }, () => Array.from({ length: PLAYERS }, () => ({ sure: 0, perhaps: 0, best: 0, tried: 0 })));
  tally.begin();
  until = Date.now() + seconds * 1000;
  await Promise.all(scores.map((players, world) => play(client, world, players)));
  tally.end();
  let lost = 0, invented = 0;
  for (let world = 0; world < WORLDS; world++) {
    for (let player = 0; player < PLAYERS; player++) {
      const points = Number(await client.zScore(`points:{world${world}}`, `player${player}`));
      const best = Number(await client.zScore(`best:{world${world}}`, `player${player}`)), score = scores[world][player];
      if (points < score.sure || best < score.best) lost++;
      if (points > score.perhaps || best > score.tried) invented++;
    }
  }
  tally.tell({ lost, invented, disorder }, { rounds });
}

main();
