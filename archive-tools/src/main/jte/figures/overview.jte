@import io.lockstep.archivetools.figures.PerformanceView
@param PerformanceView view
!{var result = view.result();}
@template.figures.summary(result)
@if(!result.notes().isEmpty())
  <h2>Notes</h2>
  <ul>@for(String note : result.notes())<li>${note}</li>@endfor</ul>
@endif
@if(result.equity().line().size() > 1)
  @template.figures.equity(result, view.isBenchmarkComparable())
@endif
