import { type ComponentType, lazy, Suspense } from 'react'

/** A component whose code is loaded when it is first drawn, so that the first picture does not wait for it. */
export function loadedLater<Props extends object>(load: () => Promise<ComponentType<Props>>) {
  const Loaded = lazy(async () => ({ default: await load() })) as unknown as ComponentType<Props>
  return (props: Props) => (
    <Suspense>
      <Loaded {...props} />
    </Suspense>
  )
}
