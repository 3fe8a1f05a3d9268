@import io.lockstep.archivetools.figures.Words
@param String name
@param long count
@param long previous
<%-- One step of the order funnel. previous is 0 if this step is not a subset of the one before it. --%>
<div><p class="value">${Words.count(count)}</p><p>${name}@if(previous != 0), ${Words.percent((double) count / previous)}@endif</p></div>
