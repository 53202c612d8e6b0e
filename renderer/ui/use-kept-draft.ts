import { useEffect, useState } from 'react'

const drafts = new Map<string, unknown>()

/**
 * The draft of a form for something new. It is there again after a visit to another screen.
 * @param name of the form; without one, nothing is kept
 */
export function useKeptDraft<Draft>(name: string | undefined, blank: () => Draft) {
  const [untouched, setUntouched] = useState(blank)
  const [draft, setDraft] = useState(() =>
    name && drafts.has(name) ? (drafts.get(name) as Draft) : untouched,
  )
  useEffect(() => {
    if (name && draft !== untouched) drafts.set(name, draft)
  }, [name, draft, untouched])
  function clear() {
    const next = blank()
    if (name) drafts.delete(name)
    setUntouched(next)
    setDraft(next)
  }
  return { draft, setDraft, clear }
}
