/** Something that was found, to be opened from the command palette. */
export interface SearchResult {
  /** Unique among its finder's results. */
  id: string
  title: string
  /** Distinguishes results with the same title. */
  detail?: string
  /** Always visible, at the end of the line: `€38.00 · reserved`. */
  aside?: string
  /** The path to open, after the `#`, such as `/orders/…`. */
  path: string
  /** What follows once the path is open. */
  onOpened?(): void
}

/** Looks for things of one kind. The shell asks all finders of the screens that somebody may open. */
export interface Finder {
  /** The heading above its results: `Orders`. */
  heading: string
  /** The screen that opens its results. The finder is used only if the user has that screen. */
  screen: string
  /** The matches for `text`, best first; `signal` aborts when the text changes. */
  find(text: string, signal: AbortSignal): Promise<readonly SearchResult[]>
}

/** Enough results of one kind to choose from; typing more narrows the search. */
export const mostOfAKind = 6

/** Asks once for a text, however many finders show parts of the answer. */
export function askedOnce<Answer>(ask: (text: string, signal: AbortSignal) => Promise<Answer>) {
  let latest: { text: string; signal: AbortSignal; answer: Promise<Answer> } | undefined
  return (text: string, signal: AbortSignal) => {
    if (latest?.text !== text || latest.signal !== signal)
      latest = { text, signal, answer: ask(text, signal) }
    return latest.answer
  }
}
