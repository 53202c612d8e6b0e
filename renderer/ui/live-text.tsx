import { useLayoutEffect, useRef } from 'react'

export interface LiveTextProps {
  /** Calls the listener whenever the text may have changed. @returns a function that unsubscribes */
  follow: (listener: () => void) => () => void
  text: () => string
}

/**
 * A figure that changes many times a second. It is written straight into the DOM, without a React render. All such
 * figures are updated together five times a second, which is faster than anyone can read.
 */
export function LiveText({ follow, text }: LiveTextProps) {
  const ref = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const shown = new Text()
    ref.current?.replaceChildren(shown)
    const write = () => {
      const now = text()
      // Reuse the text node: replacing it costs the browser ten times as much.
      if (now !== shown.data) shown.data = now
    }
    write()
    const stop = follow(() => writeSoon(write))
    return () => {
      due.delete(write)
      stop()
    }
  }, [follow, text])
  return <span ref={ref} />
}

/** The time between updates of the figures. An isolated change is written immediately. */
const pictureMs = 200
const due = new Set<() => void>()
let writtenAt = 0

function writeSoon(write: () => void) {
  if (due.size === 0) setTimeout(writeAll, Math.max(0, writtenAt + pictureMs - performance.now()))
  due.add(write)
}

function writeAll() {
  writtenAt = performance.now()
  for (const write of due) write()
  due.clear()
}
