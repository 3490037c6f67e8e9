// zoom.ts -- estimates the browser's zoom. Sizes that follow the window would cancel it, so they are multiplied by
// --zoom, and zoom.css lets the page scroll.
//
// No browser reports its zoom. A dense screen, a phone and a small frame must not be mistaken for it.

const ZOOM_MAX = 2; // beyond this, the window is as narrow as a phone, and the minimum sizes in CSS px take over
const STEP = 0.25; // smaller differences come from toolbars and side bars
const ROUNDING = 0.02; // the browser reports whole CSS px
const SCREEN_MIN = 1024; // CSS px; no desktop screen is smaller at 100%
const DENSE_MIN = 2560; // device px; such a screen is assumed to have two of them per CSS px
const isTouchScreen = matchMedia("(pointer: coarse)");

let unzoomed = { pixels: 0, ratio: 1 }; // the screen's size in device px, and its devicePixelRatio at 100%
let zoom = 1;

/** Chromium and Safari report the window's outer size without the zoom. */
const zoomOfWindow = (): number => Math.min(outerWidth / innerWidth, outerHeight / innerHeight);

/** Firefox zooms every size, so the screen seems to shrink while it keeps its device px. */
function zoomOfScreen(): number {
  const size = Math.max(screen.width, screen.height),
    pixels = size * devicePixelRatio;
  if (Math.abs(pixels - unzoomed.pixels) > pixels * ROUNDING)
    unzoomed = { pixels, ratio: size >= SCREEN_MIN ? devicePixelRatio : pixels >= DENSE_MIN ? 2 : 1 };
  return devicePixelRatio / unzoomed.ratio;
}

function measure(): void {
  const estimate = isTouchScreen.matches ? 1 : Math.max(1, zoomOfWindow() || 1, zoomOfScreen());
  zoom = Math.min(Math.floor((estimate + ROUNDING) / STEP) * STEP, ZOOM_MAX);
  document.documentElement.style.setProperty("--zoom", String(zoom));
  document.documentElement.classList.toggle("zoomed", zoom > 1);
}

/** Returns a factor from 1 to 2. */
export const currentZoom = (): number => zoom;

/** Call this once per page. A frame gets its size from the outer page, so it cannot tell the zoom from its size. */
export function followZoom(): void {
  if (window.parent !== window) return;
  measure();
  window.addEventListener("resize", measure);
}
