@import io.lockstep.archivetools.why.Story
@param String instrument
@param String when
@param Story.Quote quote
<tr>
  <td>${instrument}</td><td>${when}</td>
  @if(quote == null)
    <td>unknown</td>
  @else
    <td>${quote.bid()}</td><td>${quote.bidQuantity()}</td><td>${quote.ask()}</td><td>${quote.askQuantity()}</td>
  @endif
</tr>
