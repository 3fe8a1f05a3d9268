@import io.lockstep.edge.http.ProblemPage
@param ProblemPage problem
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <title>${problem.title()}</title>
  <link rel="stylesheet" href="/style.css">
</head>
<body>
<main class="page"><h1>${problem.title()}</h1><p>${problem.remedy()}</p><p><a href="/">Open the dashboard</a></p></main>
</body>
</html>
