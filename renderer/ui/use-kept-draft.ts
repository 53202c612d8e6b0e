import { useEffect, useState } from 'react'

const drafts = new Map<string, unknown>()

/**
 * The draft of a form that creates something. It survives navigating to another screen and back.
 * @param name identifies the form; without it, nothing is kept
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
