import { type ComponentType, lazy, Suspense } from 'react'

/** A component whose code is loaded at its first render, so that the page's first paint does not wait for it. */
export function loadedLater<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  const Loaded = lazy(async () => ({ default: await load() })) as unknown as ComponentType<Props>
  return (props: Props) => (
    <Suspense>
      <Loaded {...props} />
    </Suspense>
  )
}
