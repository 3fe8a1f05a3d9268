@import io.lockstep.backtest.report.WhyNot
@import io.lockstep.backtest.result.Result
@param Result result
!{var funnel = result.funnel();}
<h2>Order funnel</h2>
<section class="funnel">
  @template.backtest.step("market events", funnel.looked(), 0)
  @template.backtest.step("proposed", funnel.wanted(), 0)
  @template.backtest.step("passed risk checks", funnel.allowed(), funnel.wanted())
  @template.backtest.step("sent", funnel.sent(), 0)
  @template.backtest.step("accepted", funnel.accepted(), funnel.sent())
  @template.backtest.step("filled", funnel.filled(), funnel.accepted())
</section>
<ul>@for(String line : WhyNot.of(result))<li>${line}</li>@endfor</ul>
