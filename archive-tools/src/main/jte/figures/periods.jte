@import io.lockstep.archivetools.figures.Words
@import io.lockstep.archivetools.metrics.Days
@import java.util.List
@param String title
@param List<Days.Row> rows
@param String asset
@if(rows.size() > 1)
  !{long max = rows.stream().mapToLong(each -> Math.abs(each.profitUnits())).reduce(1, Math::max);}
  <h2>${title}</h2>
  <div class="scroll"><table class="rows">
    <tr><th>from</th><th class="number">profit</th><th></th><th class="number">trades</th><th class="number">turnover</th></tr>
    @for(Days.Row row : rows)
      !{String sign = Words.style(row.profitUnits());}
      <tr>
        <td>${row.from().toString()}</td>
        <td class="number ${sign}">${Words.signed(row.profitUnits())}</td>
        <td class="bar"><i class="${sign}" style="width:${Math.round(100.0 * Math.abs(row.profitUnits()) / max)}%"></i></td>
        <td class="number">${Words.count(row.trades())}</td>
        <td class="number">${Words.amount(row.turnover(), asset)}</td>
      </tr>
    @endfor
  </table></div>
@endif
