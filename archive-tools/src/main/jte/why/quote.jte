@import io.lockstep.archivetools.why.Quantities
@import io.lockstep.archivetools.why.Story
@param String instrument
@param String when
@param Story.Quote quote
@param String unit
<tr>
  <td>${instrument}</td><td>${when}</td>
  @if(quote == null)
    <td>unknown</td>
  @else
    <td>${quote.bid()}</td><td>${Quantities.text(quote.bidQuantity(), unit)}</td><td>${quote.ask()}</td><td>${Quantities.text(quote.askQuantity(), unit)}</td>
  @endif
</tr>
