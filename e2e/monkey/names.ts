const wordsOf = (text: string) => text.trim().split(/\s+/)

/** 200 common English, Irish and German surnames. The list comes from a language model, not a census. */
export const surnames = wordsOf(`
  Smith Jones Taylor Brown Williams Wilson Johnson Davies Robinson Wright Thompson Evans Walker White
  Roberts Green Hall Wood Jackson Clarke Patel Khan Lewis James Phillips Mason Mitchell Rose Davis Cox
  Alexander Campbell Johnston Moore Edwards Hughes Turner Hill Harris Cooper Ward Martin Harrison Morris
  King Baker Lee Allen Morgan Watson Scott Parker Price Bennett Young Griffiths Anderson Carter Cook
  Bailey Bell Shaw Miller Richardson Marshall Vaughan Best
  Murphy Kelly O'Sullivan Walsh O'Brien Byrne Ryan O'Connor O'Neill O'Reilly Doyle McCarthy Gallagher
  O'Doherty Kennedy Lynch Murray Quinn McLoughlin O'Carroll Connolly Daly O'Connell Dunne Brennan Burke
  Collins Farrell Fitzgerald Maguire Nolan Flynn O'Callaghan O'Donnell Duffy O'Mahony Boyle Healy O'Shea
  Sweeney Hayes Kavanagh Power McGrath Moran Brady Stewart Casey Foley Fitzpatrick O'Leary McDonnell
  MacMahon Donnelly Regan Donovan Burns Flanagan Mullan Barry Kane Cunningham Griffin Kenny Sheehan Whelan
  Lyons
  Müller Schmidt Schneider Fischer Weber Meyer Wagner Becker Schulz Hoffmann Schäfer Koch Bauer Richter
  Klein Wolf Schröder Neumann Schwarz Zimmermann Braun Krüger Hofmann Hartmann Lange Schmitt Werner
  Schmitz Krause Meier Lehmann Schmid Schulze Maier Köhler Herrmann König Walter Mayer Huber Kaiser Fuchs
  Peters Lang Scholz Möller Weiß Jung Hahn Schubert Vogel Friedrich Keller Günther Frank Berger Winkler
  Roth Beck Lorenz Baumann Franke Albrecht Schuster Simon Ludwig
`)

export const firstNames = wordsOf(
  'Siobhán Aoife Seán Oliver Amelia Jürgen Änne Zoë François Łukasz Ömer Ιωάννα Олена',
)
