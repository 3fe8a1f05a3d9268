@import io.lockstep.archivetools.figures.PerformanceView
@param PerformanceView view
!{var result = view.result();}
@template.figures.periods("Months", result.days().months(), result.asset())
@template.figures.periods("Days", result.days().days(), result.asset())
