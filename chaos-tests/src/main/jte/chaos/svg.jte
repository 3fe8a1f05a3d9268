@import io.lockstep.chaostests.history.Svg
@import static io.lockstep.chaostests.history.Svg.number
@param Svg.Image image
<svg viewBox="0 0 ${number(image.width())} ${number(image.height())}" role="img" aria-label="${image.label()}">
  @for(Svg.Shape shape : image.shapes())
    @if(shape instanceof Svg.Rectangle r)
      <rect class="${r.style()}" x="${number(r.x())}" y="${number(r.y())}" width="${number(r.width())}" height="${number(r.height())}">@if(!r.title().isEmpty())<title>${r.title()}</title>@endif</rect>
    @elseif(shape instanceof Svg.Line l)
      <line class="${l.style()}" x1="${number(l.x1())}" y1="${number(l.y1())}" x2="${number(l.x2())}" y2="${number(l.y2())}"/>
    @elseif(shape instanceof Svg.Circle c)
      <circle class="${c.style()}" cx="${number(c.x())}" cy="${number(c.y())}" r="${number(c.radius())}"/>
    @elseif(shape instanceof Svg.Curve curve)
      <path class="${curve.style()}" d="${curve.path()}"/>
    @elseif(shape instanceof Svg.Text t)
      <text class="${t.style()}" x="${number(t.x())}" y="${number(t.y())}" text-anchor="${t.anchor()}">${t.text()}</text>
    @endif
  @endfor
</svg>
