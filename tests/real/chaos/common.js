// What the applications of this folder share. Each runs for the seconds in its argument, or until its own record shows
// damage. It prints that record as JSON, and exits with 1 if there is damage.
const { setTimeout: sleep } = require("node:timers/promises");

const PAUSE_MS = 200;
const RETRY_PAUSE_MS = 500;
const PATIENCE_MS = 20000; // several failovers
let start;

/** @returns {number} the seconds since the first call, which is when the work begins */
const elapsed = () => (Date.now() - (start ??= Date.now())) / 1000;

/** @returns {boolean} */
const isRunning = () => elapsed() < Number(process.argv[2]);

/**
 * An ioredis client that leaves retries to the application.
 * @param {string} name
 * @returns {Promise<any>}
 */
async function connect(name) {
  const { Cluster } = require("ioredis");
  const cluster = new Cluster([process.env.REDIS_URL], {
    retryDelayOnFailover: 0,
    retryDelayOnClusterDown: 0,
    redisOptions: { connectionName: name, commandTimeout: 2000 },
  });
  cluster.on("error", () => {});
  await new Promise((resolve) => cluster.once("ready", resolve));
  return cluster;
}

/**
 * Repeats the work until it succeeds.
 * @template T
 * @param {() => Promise<T>} work
 * @param {() => void} onFailure
 * @returns {Promise<T>}
 */
async function retry(work, onFailure) {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      onFailure();
      await sleep(RETRY_PAUSE_MS);
    }
  }
}

/** @param {() => Promise<{damage: number}>} main */
async function run(main) {
  const record = { ...(await main()), seconds: elapsed() };
  process.stdout.write(`${JSON.stringify(record)}\n`, () => process.exit(record.damage > 0 ? 1 : 0));
}

module.exports = { PAUSE_MS, connect, isRunning, retry, run, sleep };
