@import io.lockstep.backtest.page.SearchPage
@import io.lockstep.backtest.report.SearchSummary
@param SearchPage page
@for(String warning : page.search().warnings())<p class="warning"><strong>Warning:</strong> ${warning}</p>@endfor
<ul>@for(String caveat : SearchSummary.caveats(page.search()))<li>${caveat}</li>@endfor</ul>
${page.heatMap()}
${page.table()}
<h2>Options of the best combination</h2>
<pre>${SearchSummary.options(page.search().trials().getFirst().values())}</pre>
<h2>Reproduce this search</h2>
<pre>${page.command()}</pre>
