@import io.lockstep.archivetools.why.Quantities
@import io.lockstep.archivetools.why.StoryPage
@import io.lockstep.archivetools.why.StoryText
@import io.lockstep.archivetools.why.Timeline
@import io.lockstep.codecs.Release
@param StoryPage page
!{var story = page.story();}
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <title>${page.text(story.title())}</title>
  <style>$unsafe{page.style()}</style>
</head>
<body>
<h1>${page.text(story.title())}</h1>
<p class="soft">proposed by ${story.owner()}${story.quantityUnit() == null ? "" : " · its log entries count " + story.quantityUnit()} · ${Release.NAME}</p>
@if(story.reason() != null)
  <p class="bad">${story.reason()}</p>
@endif
@for(String missing : story.holes())
  <p class="hole">Missing: ${missing}</p>
@endfor

<h2>Timeline</h2>
${new Timeline(story)}

@if(!story.attempts().isEmpty())
  <h2>Attempts and latency</h2>
  <div class="scroll"><table>
    <tr>
      <th>attempt</th><th>client order id</th><th>gateway</th><th>epoch</th><th>state</th>
      @for(String hop : page.hopNames())<th>${hop}</th>@endfor
    </tr>
    @for(var attempt : story.attempts())
      <tr>
        <td>EA-${attempt.number()}</td><td>${attempt.name()}</td><td>${attempt.gateway()}</td><td>${attempt.epoch()}</td><td>${attempt.state()}</td>
        @for(String hop : page.hopNames())<td>${page.latency(attempt.number(), hop)}</td>@endfor
      </tr>
    @endfor
  </table></div>
@endif

@if(story.cause() != null)
  !{var cause = story.cause();}
  <h2>Cause</h2>
  <p class="soft">${StoryText.time(cause.timeNs())} UTC, position ${cause.position()}${cause.leader() < 0 ? "" : ", leader: member " + cause.leader()}</p>
  <p><code>${page.text(cause.entry())}</code></p>
  <table>
    <tr><th>instrument</th><th></th><th>bid</th><th>quantity</th><th>ask</th><th>quantity</th></tr>
    @for(var market : cause.books())
      @template.why.quote(market.instrument(), "before", market.before(), market.quantityUnit())
      @template.why.quote("", "after", market.after(), market.quantityUnit())
    @endfor
  </table>
@endif

@if(story.strategy() != null)
  @template.why.strategy(story.strategy())
@endif

@for(var review : story.checks())
  @template.why.checks(review)
@endfor

@for(var fill : story.fills())
  <h2>Filled ${Quantities.text(fill.quantity(), story.quantityUnit())} at ${fill.price()}</h2>
  <p>${fill.liquidity()}, fee ${page.text(fill.fee())}, trade ${fill.tradeId()}</p>
  <p><code>${page.text(fill.postings())}</code></p>
  <p><code>${page.text(fill.position())}</code></p>
@endfor

<h2>All steps</h2>
<table>
  @for(var step : story.way())
    <tr>
      <td>${StoryText.time(step.timeNs())}</td><td>${step.place()}</td>
      @if(step.text().length() <= StoryPage.SUMMARY_LENGTH)
        <td><code>${page.text(step.text())}</code></td>
      @else
        <td><details><summary>${step.text().substring(0, StoryPage.SUMMARY_LENGTH)} …</summary><code>${step.text()}</code></details></td>
      @endif
    </tr>
  @endfor
</table>
</body>
</html>
