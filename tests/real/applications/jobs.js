// @ts-check
// A queue of jobs with BullMQ: visitors of a site add them, and four workers do them, eight at a time. Every tenth job is delayed, every
// twentieth fails once and is tried again, and every thousandth fails for good.
//
//     node jobs.js HOST PORT JOBS JOBS-A-SECOND
"use strict";

const path = require("path");
const { connectIoredis, modules } = require("./connect");
const { Tally, pause } = require("./tally");
const { Queue, Worker } = require(path.join(modules, "bullmq"));
const host = process.argv[2], port = Number(process.argv[3]), jobs = Number(process.argv[4]), speed = Number(process.argv[5]);

const WORKERS = 4;
const QUIET_MS = 25000; // longer than a worker waits after a connection error (15 s) and then needs to find a stalled job
/** All keys of a queue are in one slot: 105, which is among the first that a reshard moves. */
const prefix = "{orders}";

const tally = new Tally();
/** @type {Map<number, string>} the jobs that the queue has confirmed, with the names that it gave them */
const added = new Map();
/** What became of each job. */
const completed = new Set(), failed = new Set();
/** @type {Map<number, number>} how often the work of a job was done to its end */
const done = new Map();
let stalled = 0, start = 0, latest = 0;

/**
 * The work itself.
 * @param {{ data: { number: number }, attemptsMade: number }} job
 */
async function send(job) {
  const number = job.data.number;
  await pause(2);
  if (number % 1000 === 999) throw new Error("no such address");
  if (number % 20 === 7 && job.attemptsMade === 0) throw new Error("try again");
  done.set(number, (done.get(number) || 0) + 1);
}

function startWorker() {
  // the times are a sixth of BullMQ's defaults, so that stalled jobs are found while we look
  const worker = new Worker("mails", send, { connection: connectIoredis(host, port), prefix, concurrency: 8, lockDuration: 5000, stalledInterval: 5000 });
  const settle = (/** @type {Set<number>} */ set, /** @type {{ data: { number: number } } | undefined} */ job) => {
    if (job) set.add(job.data.number);
    latest = Date.now();
    tally.succeeded("queue");
  };
  worker.on("completed", (/** @type {any} */ job) => settle(completed, job));
  worker.on("failed", (/** @type {any} */ job, /** @type {Error} */ error) => {
    if (error.message === "try again") return;
    if (!job || job.attemptsMade >= job.opts.attempts || error.name === "UnrecoverableError" || /stalled/.test(error.message)) settle(failed, job);
  });
  worker.on("stalled", () => stalled++);
  worker.on("error", (/** @type {Error} */ error) => tally.failed(error));
}

/**
 * Visitors come at their own speed, whether the queue answers or not.
 * @param {any} queue
 */
async function produce(queue) {
  const adding = [];
  for (let number = 0; number < jobs; number++) {
    while (number > ((Date.now() - start) * speed) / 1000) await pause(5);
    const options = { attempts: 3, backoff: 200, delay: number % 10 === 3 ? 1000 : 0 };
    adding.push(queue.add("mail", { number }, options).then((/** @type {any} */ job) => added.set(number, job.id), tally.failed.bind(tally)));
  }
  await Promise.all(adding);
}

const open = () => [...added.keys()].filter((number) => !completed.has(number) && !failed.has(number));

/**
 * Waits until all jobs are done, or until nothing happens any more. A worker may not learn that its job is done, because its connection ends in
 * that moment: then the queue knows it.
 * @param {any} queue
 */
async function finish(queue) {
  latest = Date.now();
  while (open().length > 0 && Date.now() - latest < QUIET_MS) {
    await pause(200);
    if (Date.now() - latest < 1000) continue;
    for (const number of open()) {
      const state = await queue.getJobState(added.get(number)).catch(() => "unknown"); // slots still move
      if (state === "completed") completed.add(number);
      if (state === "failed") failed.add(number);
    }
  }
}

async function main() {
  const queue = new Queue("mails", { connection: connectIoredis(host, port), prefix });
  queue.on("error", () => {}); // the producers count it
  for (let worker = 0; worker < WORKERS; worker++) startWorker();
  await queue.waitUntilReady();
  tally.begin();
  start = Date.now();
  await produce(queue);
  await finish(queue);
  const twice = [...done.values()].filter((times) => times > 1).length;
  const losses = { completed: completed.size, failed: failed.size, stalled, twice, never: open().length };
  tally.tell(losses, { added: added.size, took: latest - start });
}

main();
