@import io.lockstep.archivetools.why.Story
@param Story.Decider strategy
<h2>Strategy ${strategy.name()}</h2>
@if(!strategy.because().isEmpty())
  <table>
    <tr><th>signal</th><th>value</th><th>threshold</th></tr>
    @for(var signal : strategy.because())
      <tr><td>${signal.name()}</td><td>${signal.value()}</td><td>${signal.threshold()}</td></tr>
    @endfor
  </table>
@endif
<table>
  <tr><th>parameter</th><th>value</th></tr>
  @for(var parameter : strategy.parameters().entrySet())
    <tr><td>${parameter.getKey()}</td><td>${parameter.getValue()}</td></tr>
  @endfor
</table>
<table>
  <tr><th>variable</th><th>before</th><th>after</th></tr>
  @for(var variable : strategy.variables())
    <tr><td>${variable.name()}</td><td>${variable.before()}</td><td>${variable.hasChanged() ? String.valueOf(variable.after()) : "unchanged"}</td></tr>
  @endfor
</table>
