/** A name or a number inside one sentence. */
const blank = '((?:(?!\\. ).)+?)'

/**
 * Makes a function that translates English text by a table of patterns such as `{} does not answer.` It tries the whole text,
 * then each of its sentences, and leaves alone what it does not know.
 */
export function translatorOf(table: Record<string, string>): (text: string) => string {
  const patterns = Object.entries(table)
    .sort(([one], [other]) => other.length - one.length)
    .map(([english, words]) => {
      const parts = english.split('{}').map(part => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
      return { form: new RegExp(`^${parts.join(blank)}$`), words }
    })
  const lookUp = (text: string) => {
    const found = patterns.find(({ form }) => form.test(text))
    const blanks = found?.form.exec(text)?.slice(1)
    return found?.words.replaceAll('{}', () => blanks?.shift() ?? '')
  }
  return text =>
    lookUp(text) ??
    text
      .split(/(?<=\.) /)
      .map(sentence => lookUp(sentence) ?? sentence)
      .join(' ')
}
