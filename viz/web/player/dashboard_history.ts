// dashboard_history.ts -- a visit of the dashboard is an entry of the browser's history, so that Back leaves it.
import { readAddress, setAddress } from "./address";
import type { Slotscope } from "./module";

const STATE = "dashboard";

export class DashboardHistory {
  /** True until history.back() has taken effect. The address must not change meanwhile. */
  isLeaving = false;
  private isShown = false;

  constructor(slotscope: Slotscope) {
    if (history.state === STATE) setAddress(location.href, false); // a reload opens what the address names
    window.addEventListener("popstate", ({ state }) => {
      if (this.isLeaving) this.isLeaving = false;
      else if (state === STATE) slotscope._page_show_dashboard();
      else if (this.isShown && readAddress(location.hash).time === null) slotscope._page_leave_dashboard();
    });
  }

  /** Call this after each frame. An address with a time already is a dashboard entry, and needs no new one. */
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
