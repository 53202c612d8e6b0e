/** Something that was found, to be opened from the command palette. */
export interface Found {
  /** Unique among its finder's results. */
  id: string
  title: string
  /** Distinguishes results with the same title. */
  detail?: string
  /** Always visible, at the end of the line: `€38.00 · reserved`. */
  aside?: string
  /** The path to open, after the `#`, such as `/orders/…`. */
  path: string
}

/** Looks for things of one kind. The shell asks all finders of the screens that somebody may open. */
export interface Finder {
  /** The heading above its results: `Orders`. */
  heading: string
  /** The screen that opens its results. The finder is used only if the user has that screen. */
  screen: string
  /** The matches for `text`, best first; `signal` aborts when the text changes. */
  find(text: string, signal: AbortSignal): Promise<readonly Found[]>
}
