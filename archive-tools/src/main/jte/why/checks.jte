@import io.lockstep.archivetools.why.Story
@import io.lockstep.archivetools.why.StoryText
@param Story.Review review
<h2>Risk checks at ${StoryText.time(review.timeNs())}</h2>
<div class="scroll"><table>
  <tr><th>check</th><th>result</th><th>value</th><th>limit</th><th>headroom</th><th>rule</th></tr>
  @for(var check : review.checks())
    <tr>
      <td>${check.check()}</td>
      <td class="${check.isPassed() ? "good" : "bad"}">${check.isPassed() ? "passed" : "failed"}</td>
      <td>${check.observed()}</td><td>${check.allowed()}</td><td>${check.headroom()}</td>
      <td class="soft">${check.meaning()}${check.scope().equals("SHARD") ? "" : " (" + check.scope() + ")"}</td>
    </tr>
  @endfor
</table></div>
