@import io.lockstep.archivetools.figures.PerformanceView
@import io.lockstep.archivetools.figures.RoundedTable
@import io.lockstep.archivetools.figures.Tables
@import io.lockstep.backtest.page.ReportPage
@import io.lockstep.backtest.report.HedgeTables
@import io.lockstep.backtest.report.TradeTables
@import io.lockstep.backtest.report.WhyNot
@import io.lockstep.backtest.result.TradeLabels
@param ReportPage report
!{var result = report.result(); var tables = new RoundedTable(result);}
${PerformanceView.overview(result)}
@if(!result.hedges().groups().isEmpty())
    ${tables.of("Hedged positions", HedgeTables.positions(result))}
    ${tables.of("Hedged trades", HedgeTables.trades(result.hedges().listed()))}
    ${tables.of("Net positions at the end", HedgeTables.netPositions(result))}
@endif
${tables.of("Mark-outs of maker fills", HedgeTables.markOuts(result))}
${report.candles()}
@for(var condition : TradeLabels.Condition.values())
  ${tables.breakdown("Results by " + condition.title, TradeTables.by(condition, result))}
@endfor
${PerformanceView.details(result, WhyNot.orders(result))}
@template.backtest.funnel(result)
${PerformanceView.calendar(result)}
${tables.of("Trades", TradeTables.trades(result, result.listedTrades()))}
${tables.of("Fills", Tables.fills(result, result.listedFills()))}
${report.parameters()}
<h2>Command</h2>
<pre>${report.command()}</pre>
