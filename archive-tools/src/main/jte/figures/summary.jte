@import io.lockstep.archivetools.figures.Words
@import io.lockstep.archivetools.metrics.Metric
@import io.lockstep.archivetools.metrics.Performance
@param Performance result
!{var equity = result.equity(); var trades = result.trades().whole(); String asset = result.asset();}
<section class="cards">
  <div>
    <h2>Profit</h2><p class="value ${Words.style(equity.profitUnits())}">${Words.money(equity.profitUnits(), asset)}</p>
    <p>${Words.percent(equity.profitPart())}</p>
    @if(!result.profitRange().isEmpty())<p>${result.profitRange()} with the worst and the best fills within candles</p>@endif
  </div>
  <div>
    <h2>Buy and hold</h2><p class="value">${Words.percent(result.buyAndHoldPart())}</p>
    <p>equal parts, without fees</p>
  </div>
  <div>
    <h2>Max drawdown</h2><p class="value">${Words.percent(-equity.deepestDrawdown().part())}</p>
    <p>in money ${Words.money(-equity.largestDrawdown().units(), asset)}</p>
  </div>
  <div>
    <h2>CAGR</h2><p class="value">${Words.percent(equity.cagr())}</p>
    <p>Calmar ${Words.number(equity.calmar())}</p>
  </div>
  <div>
    <h2>Sharpe</h2><p class="value">${Words.number(Metric.SHARPE.of(result))}</p>
    <p>Sortino ${Words.number(Metric.SORTINO.of(result))}</p>
  </div>
  <div>
    <h2>Trades</h2><p class="value">${Words.count(trades.count())}</p>
    <p>win rate ${Words.percent(trades.winRate())}</p>
  </div>
  <div>
    <h2>Profit factor</h2><p class="value">${Words.number(trades.profitFactor())}</p>
    @if(trades.count() > 0)
      <p>expectancy ${Words.money(trades.profitUnits() / trades.count(), asset)}</p>
    @endif
  </div>
  <div>
    <h2>Fees</h2><p class="value">${Words.money(-result.money().feesUnits(), asset)}</p>
    <p>funding ${Words.signed(result.money().fundingUnits())}</p>
  </div>
</section>
