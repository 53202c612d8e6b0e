import { useRef, useState } from 'react'

/** Runs a button's or a form's calls one at a time, and keeps the last failure. */
export function useCall() {
  const [state, setState] = useState<{ isBusy: boolean; failure?: unknown }>({ isBusy: false })
  // A second press may come before React has rendered the first.
  const isRunning = useRef(false)
  async function run(call: () => Promise<unknown>): Promise<void> {
    if (isRunning.current) return
    isRunning.current = true
    setState({ isBusy: true })
    const failure = await call().then(
      () => undefined,
      (thrown: unknown) => thrown,
    )
    isRunning.current = false
    setState({ isBusy: false, failure })
  }
  return { ...state, run }
}
