@import io.lockstep.archivetools.figures.LineChart
@import io.lockstep.archivetools.metrics.Performance
@param Performance result
@param boolean isBenchmarkComparable
!{double units = 1e-8; int large = 260; int small = 130;}
!{var profit = new LineChart.Line(result.equity().line(), "profit", true);}
!{var benchmark = new LineChart.Line(result.buyAndHold(), "benchmark", false);}
@if(isBenchmarkComparable)
  <h2>Profit, ${result.asset()}<span class="key profit">strategy</span><span class="key">buy and hold</span></h2>
  ${new LineChart("Profit over time", units, large, benchmark, profit)}
@else
  <h2>Profit, ${result.asset()}</h2>
  ${new LineChart("Profit over time", units, large, profit)}
@endif
<h2>Drawdown, %</h2>
${new LineChart("Drawdown over time", 100, small, new LineChart.Line(result.equity().drawdowns(), "fall", true))}
@if(!isBenchmarkComparable)
  <h2>Profit of buy and hold, ${result.asset()}</h2>
  ${new LineChart("Profit of buy and hold over time", units, small, benchmark)}
@endif
