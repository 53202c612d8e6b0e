/** Whether a status or payment description may indicate a part payment. */
export const speaksOfPart = (words = ''): boolean =>
  /[%€£$\d]|\b(part|dep|half|instal|bal|some|teil|an(ge)?zahl)/i.test(words)
