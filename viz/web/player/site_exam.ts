// site_exam.ts -- the static HTML of exam.html, in which exam.ts shows the parts of the exam by their IDs.
import { htmlPage } from "./site_html";

const body = `<nav aria-label="Course">
<a href="index.html">All lessons</a>
<a href="reference-exam.html">Rules of the exam</a>
<a href="accessibility.html">Accessibility</a>
</nav>
<noscript>This page requires JavaScript.</noscript>
<p id="busy" class="message" role="status">Preparing the exam.</p>
<main id="exam" hidden>
<header>
<h1>Exam: 3 a.m.</h1>
<div id="header"></div>
<label>Your name <input id="student" autocomplete="name" maxlength="60" pattern=".*\\S.*" required></label>
<div id="alarm" class="items" aria-live="polite" aria-atomic="true"></div>
</header>
<section id="end" tabindex="-1" aria-label="Debriefing" hidden>
<div id="debriefing" class="items"></div>
<button type="button" id="submit">Download the record</button>
</section>
<div class="column">
<section id="nodes" class="items"></section>
<section>
<div id="answer" aria-live="polite" aria-atomic="true"><div id="source" class="items"></div><div id="reply"></div></div>
<div id="earlier" class="items"></div>
</section>
<section id="reports" class="items"></section>
<section id="score" class="items" aria-label="Points"></section>
</div>
<div class="column">
<section id="diagnosis" class="items" aria-label="Diagnosis"></section>
<section>
<div id="repair" class="items"></div>
<textarea id="script" rows="7" spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" aria-labelledby="repair"></textarea>
<div id="buttons" class="items" aria-live="polite"></div>
<div id="problem" role="alert"></div>
<div id="results" aria-live="polite"></div>
</section>
</div>
<canvas id="night" role="img"></canvas>
<footer>
<p id="saved"></p>
<button type="button" id="download">Download the record</button>
<form id="choose">
<label>Seed <input id="seed" inputmode="numeric" pattern="[0-9]{1,20}" title="A whole number" required></label>
<button>Open</button>
</form>
<button type="button" id="again">Start again</button>
<button type="button" id="another">Another exam</button>
</footer>
</main>`;

export const examPage = htmlPage("Exam", "exam", body, "player.js");
