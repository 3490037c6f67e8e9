// Retries with node-redis, which does not reload its slot map when a node falls silent. Damage: the retries run out.
const { createCluster } = require("@redis/client");
const { PAUSE_MS, isRunning, retry, run, sleep } = require("./common.js");

const timeout = () => sleep(2000).then(() => Promise.reject(new Error("timeout")));

run(async () => {
  const rootNodes = process.env.SLOTSCOPE_NODES.split(",").map((address) => ({ url: `redis://${address}` }));
  const cluster = createCluster({ rootNodes, defaults: { name: "prices" } });
  cluster.on("error", () => {});
  await cluster.connect();
  let saved = 0;
  let failures = 0;
  for (; isRunning(); saved++) {
    try {
      await retry(() => Promise.race([cluster.set("price", String(saved)), timeout()]), () => failures++);
    } catch {
      return { saved, failures, damage: 1 };
    }
    await sleep(PAUSE_MS);
  }
  return { saved, failures, damage: 0 };
});
