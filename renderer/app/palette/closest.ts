import { answersTo, joined } from '#shared/base/folded'

export interface SearchableItem {
  title: string
  /** Other words for it. */
  also?: string | undefined
  /** The beginning of another word does not find it: `logo` is not `log out`. */
  needsWholeWord?: boolean
  /** The labels that stand on it. */
  labels?: readonly string[]
}

const furthest = 3

/** 0: its title matches, 1: the first other word for it, 2: any of those, 3: they and a label. Below zero: nothing does. */
function distance(typed: string, { title, also = '', labels = [], needsWholeWord }: SearchableItem): number {
  const all = `${title} ${also}`
  const texts = [[title], also.split(',', 1), [all], labels.map(label => `${all} ${label}`)]
  const far = texts.findIndex(group => group.some(text => answersTo(typed, text)))
  // A whole word goes before the beginning of another.
  const isWhole = also.split(',').some(word => joined(word) === joined(typed))
  if (needsWholeWord && !isWhole && far > 0) return -1
  // A title that was typed whole goes before one that only has its words.
  if (far === 0) return joined(title) === joined(typed) ? 0 : 0.1
  return isWhole && far > 0 ? far / furthest : far
}

/** Words that say what to do with a thing, and not which thing: `change the VAT`. */
const verbs =
  /^(?:change|edit|set(?: up)?)\s+(?:the |my |our |an? )?(?=\S)|\s+(?:ändern|einstellen|einrichten|bearbeiten)$/i

/** The entries that match, closest first. The group with the closest entry comes first too, so that Enter takes it. */
export function closest<Entry extends SearchableItem>(
  typed: string,
  groups: readonly { heading: string; entries: readonly Entry[] }[],
) {
  const thing = typed.trim().replace(verbs, '')
  const farOf = (entry: Entry) => {
    const far = distance(typed, entry)
    const loose = far < 0 && thing !== typed ? distance(thing, entry) : -1
    return loose < 0 ? far : furthest + 1 + loose
  }
  const ranked = groups
    .flatMap(({ heading, entries }) => entries.map(entry => ({ heading, entry, far: farOf(entry) })))
    .filter(({ far }) => far >= 0)
    .sort((one, other) => one.far - other.far)
  return [...new Set(ranked.map(({ heading }) => heading))].map(heading => ({
    heading,
    entries: ranked.filter(entry => entry.heading === heading).map(({ entry }) => entry),
  }))
}

/** The labels in a card's part of the catalogue: its texts that are no sentences. */
const labelsIn = (words: object): [key: string, label: string][] =>
  Object.entries(words).filter(([, text]) => typeof text === 'string' && !text.endsWith('.'))

/** What finds a card of the settings. `also` are other words for the card, and `ofFields` for its labels, by key. */
export const namedCard = (
  words: { title: string },
  also: string,
  ofFields: Record<string, string>,
): SearchableItem => ({
  title: words.title,
  also: [...Object.values(ofFields), also].join(', '),
  labels: labelsIn(words).map(([, label]) => label),
})

/** The label of that card which was asked for, or its title if the whole card was. */
export function labelAsked(
  typed: string,
  words: { title: string },
  also: string,
  ofFields: Record<string, string>,
): string | undefined {
  const labels = [`${words.title} ${also}`]
  const fields = labelsIn(words).map(([key, title]) => ({ title, also: ofFields[key], labels }))
  return closest(typed, [{ heading: '', entries: [{ title: words.title, also }, ...fields] }])[0]?.entries[0]
    ?.title
}
