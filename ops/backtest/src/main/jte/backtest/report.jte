@import io.lockstep.archivetools.figures.PerformanceView
@import io.lockstep.archivetools.figures.RoundedTable
@import io.lockstep.archivetools.figures.Tables
@import io.lockstep.backtest.page.ReportPage
@import io.lockstep.backtest.report.WhyNot
@param ReportPage report
!{var result = report.result();}
${PerformanceView.overview(result)}
${report.candles()}
${PerformanceView.details(result, WhyNot.orders(result))}
@template.backtest.funnel(result)
${PerformanceView.calendar(result)}
${RoundedTable.of("Trades", Tables.trades(result, result.listedTrades()))}
${RoundedTable.of("Fills", Tables.fills(result, result.listedFills()))}
${report.parameters()}
<h2>Command</h2>
<pre>${report.command()}</pre>
