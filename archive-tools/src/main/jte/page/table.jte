@import io.lockstep.archivetools.page.HtmlTable
@param HtmlTable table
@if(!table.rows().isEmpty())
  <h2>${table.title()}</h2>
  <div class="scroll"><table class="rows">
    <tr>@for(var cell : table.headings())<th class="${cell.style()}">${cell.text()}</th>@endfor</tr>
    @for(var row : table.rows())
      <tr>@for(var cell : row)<td class="${cell.style()}">${cell.text()}</td>@endfor</tr>
    @endfor
  </table></div>
@endif
