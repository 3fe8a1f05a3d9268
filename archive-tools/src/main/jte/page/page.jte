@import io.lockstep.archivetools.page.HtmlPage
@import io.lockstep.codecs.Release
@param HtmlPage page
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <title>${page.title()}</title>
  <style>$unsafe{page.style()}</style>
</head>
<body>
<header><h1>${page.title()}</h1><p>${page.subtitle()}</p></header>
@for(gg.jte.Content section : page.sections())
  ${section}
@endfor
<footer>${Release.NAME}. Times are UTC. ${page.credits()}</footer>
</body>
</html>
