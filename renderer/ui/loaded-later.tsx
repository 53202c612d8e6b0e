import { type ComponentType, lazy, Suspense } from 'react'
import { create } from 'zustand'
import { KeysWait } from './next-screen'

/** A component whose code is loaded at its first render, so that the page's first paint does not wait for it. */
export function loadedLater<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  const Loaded = lazy(async () => ({ default: await load() })) as unknown as ComponentType<Props>
  return (props: Props) => (
    <Suspense>
      <Loaded {...props} />
    </Suspense>
  )
}

/**
 * A component whose code is loaded beside the first script, and not at its first render. It is for a form that a key
 * opens: the next key must find it there, and waits if the code has not come yet.
 */
export function loadedBeside<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  const useLoaded = create<{ Loaded?: ComponentType<Props> }>(() => ({}))
  void load().then(Loaded => useLoaded.setState({ Loaded }))
  return function Beside(props: Props) {
    const { Loaded } = useLoaded()
    return Loaded ? <Loaded {...props} /> : <KeysWait />
  }
}
