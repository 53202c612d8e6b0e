import { useEffect, useRef, useState } from 'react'
import type { Verdicts } from '#shared/imports/contract'
import type { ImportEntries } from '#shared/imports/entries'
import { bringInParts } from '#shared/imports/in-parts'
import { terminal } from '../../transport'
import type { ActionState } from '../../ui/use-action'

interface ListImportRun {
  found: ImportEntries
  isTrial: boolean
  done: number
  /** Set once the run has finished. */
  verdicts?: Verdicts
  state: ActionState
}

/** Runs a preview whenever the entries change, and imports them on request. Leaving the page cancels the preview or import. */
export function useRun(found: ImportEntries | undefined, fileName: string) {
  const [run, setRun] = useState<ListImportRun>()
  const current = useRef<object>(undefined)
  const [start] = useState(() => async (entries: ImportEntries, isTrial: boolean) => {
    const own = {}
    current.current = own
    const goesOn = () => current.current === own
    const show = (now: Partial<ListImportRun>) =>
      setRun({ found: entries, isTrial, done: 0, state: { status: 'busy' }, ...now })
    show({})
    try {
      const verdicts = await bringInParts(entries, {
        bring: part => terminal.imports.bring(part),
        fileName,
        isTrial,
        goesOn(done) {
          if (goesOn()) show({ done })
          return goesOn()
        },
      })
      if (goesOn()) show({ verdicts, state: { status: 'idle' } })
      return verdicts
    } catch (failure) {
      if (goesOn() || !isTrial) show({ state: { status: 'failed', failure } })
      return undefined
    }
  })
  const stop = () => {
    current.current = undefined
  }
  useEffect(() => {
    if (found) void start(found, true)
    return () => {
      current.current = undefined
    }
  }, [found, start])
  return {
    run: run?.found === found ? run : undefined,
    stop,
    write: async () => found && start(found, false),
    tryAgain: async () => found && start(found, true),
  }
}
