@import io.lockstep.archivetools.figures.PerformanceView
@param PerformanceView view
!{var result = view.result();}
@for(String warning : result.warnings())<p class="warning"><strong>Warning:</strong> ${warning}</p>@endfor
@template.figures.summary(result)
@if(!result.otherNotes().isEmpty())
  <h2>Notes</h2>
  <ul>@for(String note : result.otherNotes())<li>${note}</li>@endfor</ul>
@endif
@if(result.equity().line().size() > 1)
  @template.figures.equity(result, view.isBenchmarkComparable())
@endif
