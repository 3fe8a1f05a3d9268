@import io.lockstep.archivetools.figures.PerformanceView
@import io.lockstep.archivetools.figures.RoundedTable
@import io.lockstep.archivetools.figures.Tables
@param PerformanceView view
!{var tables = new RoundedTable(view.result());}
${tables.breakdown("Results by instrument", Tables.instruments(view.result()))}
${tables.breakdown("Results by exit reason", Tables.exits(view.result()))}
<h2>Metrics</h2>
<table class="figures">
  @for(var figure : view.figures())
    <tr><th>${figure.name()}</th><td>${figure.text()}<p>${figure.definition()}</p></td></tr>
  @endfor
</table>
