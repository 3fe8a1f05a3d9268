@import io.lockstep.archivetools.why.Timeline
@param Timeline timeline
<svg viewBox="0 0 ${Timeline.WIDTH} ${timeline.height()}" role="img" aria-label="The order's steps over time">
  @for(long timeNs : timeline.ticks())
    <line x1="${timeline.x(timeNs)}" x2="${timeline.x(timeNs)}" y1="0" y2="${timeline.height() - 22}"></line>
    <text text-anchor="middle" x="${timeline.x(timeNs)}" y="${timeline.height() - 6}">${timeline.elapsed(timeNs, 1)}</text>
  @endfor
  @for(String lane : timeline.lanes())
    <text x="0" y="${timeline.y(lane) + 4}">${lane}</text>
    <line x1="${Timeline.LEFT}" x2="${Timeline.RIGHT}" y1="${timeline.y(lane)}" y2="${timeline.y(lane)}"></line>
  @endfor
  @for(var step : timeline.steps())
    <circle class="${Timeline.isFromVenue(step) ? "venue" : null}" r="6" cx="${timeline.x(step.timeNs())}" cy="${timeline.y(step.place())}">
      <title>${timeline.elapsed(step.timeNs(), 3)} ${step.text()}</title>
    </circle>
  @endfor
</svg>
