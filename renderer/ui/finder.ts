/** A search result that can be opened from the command palette. */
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
  /** Called once the path has been opened. */
  onOpened?(): void
}

/** Searches for one kind of item. The shell queries the finder of every screen that the user has access to. */
export interface Finder {
  /** The heading above its results: `Orders`. */
  heading: string
  /** The screen that opens its results. The finder is used only if the user has access to that screen. */
  screen: string
  /** The matches for `text`, best first; `signal` aborts when the text changes. */
  find(text: string, signal: AbortSignal): Promise<readonly SearchResult[]>
}

/** The maximum number of results of one kind. This is enough to choose from, and typing more narrows the search. */
export const mostOfAKind = 6

/** Sends one request per search text, however many finders share the response. */
export function askedOnce<Answer>(ask: (text: string, signal: AbortSignal) => Promise<Answer>) {
  let latest: { text: string; signal: AbortSignal; answer: Promise<Answer> } | undefined
  return (text: string, signal: AbortSignal) => {
    if (latest?.text !== text || latest.signal !== signal)
      latest = { text, signal, answer: ask(text, signal) }
    return latest.answer
  }
}
