@import io.lockstep.archivetools.figures.LineChart
@param LineChart chart
<svg viewBox="0 0 1000 ${chart.height()}" role="img" aria-label="${chart.label()}">
  @for(var tick : chart.valueTicks())
    <path class="${tick.isZero() ? "zero" : "grid"}" d="M${LineChart.LEFT} ${tick.at()}H${LineChart.RIGHT}"/>
    <text x="${LineChart.RIGHT + 8}" y="${tick.at()}" dy="4">${tick.text()}</text>
  @endfor
  @for(var tick : chart.timeTicks())
    <text class="time" x="${tick.at()}" y="${chart.height() - 6}">${tick.text()}</text>
  @endfor
  @for(var line : chart.lines())
    !{String path = chart.path(line.series());}
    @if(line.hasArea())
      <path class="area ${line.style()}" d="${path}L${LineChart.RIGHT} ${chart.y(0)}H${LineChart.LEFT}Z"/>
    @endif
    <path class="line ${line.style()}" d="${path}"/>
  @endfor
</svg>
