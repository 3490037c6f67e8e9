// dashboard_history.ts -- opening the dashboard adds an entry to the browser's history, so that Back leaves it.
import { readAddress, setAddress } from "./address";
import type { Slotscope } from "./module";

const STATE = "dashboard";

export class DashboardHistory {
  /** True until history.back() has taken effect. The address must not change meanwhile. */
  isLeaving = false;
  private isShown = false;

  constructor(slotscope: Slotscope) {
    if (history.state === STATE) setAddress(location.href, false); // after a reload, drop the dashboard's flag
    window.addEventListener("popstate", ({ state }) => {
      if (this.isLeaving) this.isLeaving = false;
      else if (state === STATE) slotscope._page_show_dashboard();
      else if (this.isShown && readAddress(location.hash).time === null) slotscope._page_leave_dashboard();
    });
  }

  /** Adds or removes the dashboard's history entry; call it after each frame. A URL with a time needs no new entry. */
  follow(isShown: boolean): void {
    if (this.isLeaving || isShown === this.isShown) return;
    this.isShown = isShown;
    if (history.state !== STATE) {
      if (isShown && readAddress(location.hash).time === null) setAddress(location.href, true, STATE);
    } else if (!isShown) {
      this.isLeaving = true;
      history.back();
    }
  }
}
