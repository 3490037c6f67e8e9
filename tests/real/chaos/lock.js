// Two workers share one lock, and trust the reply to SET NX. Damage: at the end of a job, the lock is not the worker's
// although it cannot have expired.
const { randomUUID } = require("node:crypto");
const { PAUSE_MS, connect, isRunning, retry, run, sleep } = require("./common.js");

const LEASE_MS = 10000;
const JOB_MS = 700;
const RELEASE = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";
const record = { jobs: 0, damage: 0 };

async function work() {
  const cluster = await connect("worker");
  /** @param {(string | number)[]} words */
  const send = (...words) => retry(() => cluster.call(...words), () => cluster.refreshSlotsCache());
  while (isRunning() && record.damage === 0) {
    const token = randomUUID();
    const expiry = Date.now() + LEASE_MS;
    // GET recognizes an earlier attempt whose reply was lost.
    const holder = await send("set", "lock", token, "NX", "GET", "PX", LEASE_MS);
    if (holder === null || holder === token) {
      await sleep(JOB_MS);
      record.jobs++;
      if ((await send("get", "lock")) !== token && Date.now() < expiry) record.damage++;
      await send("eval", RELEASE, 1, "lock", token);
    }
    await sleep(PAUSE_MS * Math.random());
  }
}

run(async () => {
  await Promise.all([work(), work()]);
  return record;
});
