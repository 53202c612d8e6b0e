import { answersTo } from '#shared/base/folded'

export interface Named {
  title: string
  /** Other words for it. */
  also?: string | undefined
  /** The labels that stand on it. */
  labels?: readonly string[]
}

/** 0: its title matches, 1: another word for it, 2: one of its labels. Below zero: nothing does. */
function distance(typed: string, { title, also = '', labels = [] }: Named): number {
  const texts = [[title], [`${title} ${also}`], labels.map(label => `${title} ${label}`)]
  return texts.findIndex(own => own.some(text => answersTo(typed, text)))
}

/** The entries that match, closest first. The group with the closest entry comes first too, so that Enter takes it. */
export function closest<Entry extends Named>(
  typed: string,
  groups: readonly { heading: string; entries: readonly Entry[] }[],
) {
  const ranked = groups
    .flatMap(({ heading, entries }) =>
      entries.map(entry => ({ heading, entry, far: distance(typed, entry) })),
    )
    .filter(({ far }) => far >= 0)
    .sort((one, other) => one.far - other.far)
  return [...new Set(ranked.map(({ heading }) => heading))].map(heading => ({
    heading,
    entries: ranked.filter(own => own.heading === heading).map(({ entry }) => entry),
  }))
}

/** The labels in a card's part of the catalogue: its texts that are no sentences. */
export const labelsIn = (words: object): string[] =>
  Object.values(words).filter(text => typeof text === 'string' && !text.endsWith('.'))
