// Saves each session once, and goes on after an error. Damage: sessions that were not saved.
const { PAUSE_MS, connect, isRunning, run, sleep } = require("./common.js");

const BATCH = 50;

run(async () => {
  const cluster = await connect("sessions");
  let sent = 0;
  let damage = 0;
  while (isRunning() && (damage === 0 || sent % BATCH !== 0)) {
    try {
      await cluster.set(`session:${sent++}`, "active", "EX", 3600);
    } catch {
      damage++;
      cluster.refreshSlotsCache();
    }
    await sleep(PAUSE_MS);
  }
  return { sent, damage };
});
