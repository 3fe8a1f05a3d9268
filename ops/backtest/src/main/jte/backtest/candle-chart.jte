@import io.lockstep.backtest.page.CandleChart
@param CandleChart chart
<h2>Candles and trades</h2>
<div class="tools">
  <select id="instrument" aria-label="Instrument"></select>
  <button id="previous">Previous trade</button><button id="next">Next trade</button><button id="all">Show all</button>
  <span>Scroll to zoom, drag to pan.</span>
</div>
<div id="candles"><noscript>This chart needs JavaScript.</noscript></div>
<pre id="legend"></pre>
<script type="application/json" id="chart-data">$unsafe{chart.json()}</script>
<script type="importmap">{"imports":{"lightweight-charts":"data:text/javascript;base64,$unsafe{chart.libraryBase64()}"}}</script>
<script type="module">$unsafe{chart.script()}</script>
