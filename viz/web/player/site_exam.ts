// site_exam.ts -- the static HTML of exam.html, which exam.ts fills in.
import { htmlPage } from "./site_html";

const body = `<nav aria-label="Course">
<a href="index.html">All lessons</a>
<a href="howto-exam.html">Rules of the exam</a>
<a href="accessibility.html">Accessibility</a>
</nav>
<noscript>This page requires JavaScript.</noscript>
<p id="busy" class="message" role="status">Preparing the exam.</p>
<main id="exam" hidden>
<header>
<h1>Exam: 3 a.m.</h1>
<p>An online shop's requests are failing. You see only what is reported. <span id="rules"></span></p>
<label>Your name <input id="student" autocomplete="name" maxlength="60" pattern=".*\\S.*" required></label>
<span id="attempt"></span>
<div id="alarm" aria-live="polite" aria-atomic="true"></div>
</header>
<section id="debriefing" tabindex="-1" aria-label="Debriefing" hidden></section>
<div class="column">
<section>
<h2>Inspect a node <small>Each inspection costs points and 30 s.</small></h2>
<div id="nodes"></div>
</section>
<section id="reports">
<div id="reply" aria-live="polite"></div>
<table id="flags"></table>
</section>
</div>
<div class="column">
<section>
<h2 id="cause-title">What is broken? <small id="cause-prices"></small></h2>
<div id="causes" class="radios" role="radiogroup" aria-labelledby="cause-title"></div>
<div id="hosts" class="radios" role="radiogroup" aria-label="The faulty node"></div>
<button type="button" id="diagnose"></button>
</section>
<section>
<h2><label for="script">Your repair</label> <small id="script-hint"></small></h2>
<textarea id="script" rows="7" spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" aria-describedby="script-hint"></textarea>
<p id="problem" class="bad" role="alert"></p>
<div class="buttons">
<button type="button" id="try"></button>
<button type="button" id="cancel">Cancel</button>
<button type="button" id="repair" class="primary"></button>
</div>
<div aria-live="polite"><table id="results"></table></div>
</section>
<section id="score" aria-label="Points"></section>
</div>
<section id="night" role="img"></section>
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
