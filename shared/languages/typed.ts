import type { Catalogue } from '.'

/** Starting on 1 January 2023, a 1-day step cycles through the weekdays, and a 32-day step cycles through the months. */
const sampleDays = (n: number, step: number) =>
  Array.from({ length: n }, (_, at) => Date.UTC(2023, 0, 1 + at * step))

/** Translates a typed date or seat for the parsers, so `Sa. 26. Dez.` becomes `sat 26. dec`. Other words are left unchanged. */
export function toEnglishFrom({
  format,
  typedWords,
}: Pick<Catalogue, 'format' | 'typedWords'>): (typed: string) => string {
  if (format.locale.startsWith('en')) return typed => typed
  const words = new Map(Object.entries(typedWords))
  for (const [part, days] of [
    ['weekday', sampleDays(7, 1)],
    ['month', sampleDays(12, 32)],
  ] as const)
    for (const day of days) {
      const english = new Date(day).toLocaleString('en', { [part]: 'short', timeZone: 'UTC' }).toLowerCase()
      for (const length of ['long', 'short'])
        words.set(
          format
            .date(day, 'UTC', { [part]: length })
            .toLowerCase()
            .replace('.', ''),
          english,
        )
    }
  return typed =>
    typed.replace(/(\p{L}+)\.?/gu, (whole, word: string) => words.get(word.toLowerCase()) ?? whole)
}
