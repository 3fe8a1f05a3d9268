@import io.lockstep.chaostests.history.RunReport
@param RunReport report
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="color-scheme" content="light dark">
  <title>${report.title()}</title>
  <style>$unsafe{report.style()}</style>
</head>
<body>
!{String verdict = RunReport.name(report.checks().verdict());}
<header><h1>${report.title()}</h1><span class="badge ${verdict}">${verdict}</span></header>
<dl class="facts">@for(var fact : report.facts().entrySet())<div><dt>${fact.getKey()}</dt><dd>${fact.getValue()}</dd></div>@endfor</dl>
<ul class="figures">@for(var figure : report.figures())<li><b>${figure.value()}</b> ${figure.name()}</li>@endfor</ul>
<figure>${report.charts()}</figure>
<h2>Checks</h2>
<table>
  <thead><tr><th>Verdict</th><th>Check</th><th>Observed</th></tr></thead>
  <tbody>
  @for(var check : report.checks().all())
    <tr>
      <td><span class="badge ${RunReport.name(check.verdict())}">${RunReport.name(check.verdict())}</span></td>
      <td>${check.name()}</td>
      <td>
        ${check.seen()}
        @if(!check.findings().isEmpty())
          <ul class="findings">@for(String finding : check.findings())<li>${finding}</li>@endfor</ul>
        @endif
      </td>
    </tr>
  @endfor
  </tbody>
</table>
<details>
  <summary>Timeline as a table</summary>
  <table>
    <thead><tr><th>From</th><th>To</th><th>Kind</th><th>Event</th></tr></thead>
    <tbody>
    @for(var moment : report.moments())
      <tr>
        <td class="time">${RunReport.begin(moment)}</td><td class="time">${RunReport.end(moment)}</td>
        <td>${RunReport.name(moment.kind())}</td><td>${moment.what()}</td>
      </tr>
    @endfor
    </tbody>
  </table>
</details>
</body>
</html>
