// Counts visits in one key, and repeats INCR after an error. Damage: the counter advances by more than one.
const { PAUSE_MS, connect, isRunning, retry, run, sleep } = require("./common.js");

run(async () => {
  const cluster = await connect("visits");
  const reload = () => cluster.refreshSlotsCache();
  let visits = 0;
  let damage = 0;
  for (; isRunning() && damage === 0; visits++) {
    const before = Number(await retry(() => cluster.get("visits"), reload));
    const after = await retry(() => cluster.incr("visits"), reload);
    damage = Math.max(after - before - 1, 0);
    await sleep(PAUSE_MS);
  }
  return { visits, damage };
});
