@import io.lockstep.archivetools.page.HeatMap
@param HeatMap map
<h2>${map.title()}</h2>
<div class="scroll"><table class="map">
  <tr><th>${map.axisNames(" \\ ")}</th>@for(String column : map.columns())<th>${column}</th>@endfor</tr>
  @for(String row : map.rows())
    <tr>
      <th>${row}</th>
      @for(String column : map.columns())
        !{HeatMap.Cell cell = map.cell(row, column);}
        !{String colour = cell.strength() < 0 ? "down" : "up";}
        <td style="background:color-mix(in srgb,var(--${colour}) ${cell.colourPercent()}%,var(--card))">${cell.text()}</td>
      @endfor
    </tr>
  @endfor
</table></div>
