@import io.lockstep.backtest.page.ReportPage
@import io.lockstep.backtest.report.Figures
@import io.lockstep.backtest.report.Tables
@param ReportPage report
!{var result = report.result();}
@template.backtest.summary(result)
@if(!result.notes().isEmpty())
  <h2>Notes</h2>
  <ul>@for(String note : result.notes())<li>${note}</li>@endfor</ul>
@endif
@if(result.equity().line().size() > 1)
  @template.backtest.equity(result, report.isBenchmarkComparable())
@endif
${report.candles()}
${report.table("Results by instrument", Tables.instruments(result))}
${report.table("Results by exit reason", Tables.exits(result))}
<h2>Metrics</h2>
<table class="figures">
  @for(var figure : Figures.of(result))
    <tr><th>${figure.name()}</th><td>${figure.text()}<p>${figure.definition()}</p></td></tr>
  @endfor
</table>
@template.backtest.funnel(result)
@template.backtest.periods("Months", result.days().months(), result.asset())
@template.backtest.periods("Days", result.days().days(), result.asset())
${report.table("Trades", Tables.trades(result))}
${report.table("Fills", Tables.fills(result))}
${report.parameters()}
<h2>Command</h2>
<pre>${report.command()}</pre>
