/** Whether a file's words for a state or a payment may mean that only a part is paid. */
export const speaksOfPart = (words = ''): boolean =>
  /[%€£$\d]|\b(part|dep|half|instal|bal|some|teil|an(ge)?zahl)/i.test(words)
