import { type ComponentType, lazy, type ReactNode, Suspense } from 'react'
import { create } from 'zustand'
import { KeysWait } from './next-screen'

// biome-ignore lint/suspicious/noExplicitAny: any props fit here, and the caller gets the component's own type back
type Exporting<Name extends string> = Record<Name, (props: any) => ReactNode>

/**
 * The browser loads scripts from the till, and retries a failed script only after a reload. A reload cannot help while
 * the till is unreachable, so delay the error and let the rest of the page report the outage.
 */
async function failWhenTillAnswers(error: unknown): Promise<never> {
  while (!(await fetch(location.pathname, { cache: 'no-store' }).catch(() => undefined)))
    await new Promise(resolve => setTimeout(resolve, 2_000))
  throw error
}

/**
 * A component whose module is loaded lazily, on first render.
 * @param Meanwhile a fallback, rendered with the same props while the module loads. If omitted, the nearest `Suspense`
 * boundary applies. The shell provides a boundary for everything that a feature declares.
 */
export function loadedLater<Name extends string, Module extends Exporting<Name>>(
  name: Name,
  load: () => Promise<Module>,
  Meanwhile?: (props: Parameters<Module[Name]>[0]) => ReactNode,
): Module[Name] {
  const Loaded = lazy(async () => ({
    default: (await load().catch(failWhenTillAnswers))[name] as ComponentType,
  }))
  const StandIn = Meanwhile as ComponentType | undefined
  const Later = (props: object) =>
    StandIn ? (
      <Suspense fallback={<StandIn {...props} />}>
        <Loaded {...props} />
      </Suspense>
    ) : (
      <Loaded {...props} />
    )
  return Later as Module[Name]
}

/** An empty fallback for a component that is loading. */
export const Nothing = () => null

/**
 * A component whose module is preloaded alongside the initial script, rather than on first render. Use it for forms that
 * open with a shortcut. The next key press must reach the form, so keys are queued until the code has loaded.
 */
export function loadedBeside<Name extends string, Module extends Exporting<Name>>(
  name: Name,
  load: () => Promise<Module>,
): Module[Name] {
  const useLoaded = create<{ Loaded?: ComponentType }>(() => ({}))
  void load().then(module => useLoaded.setState({ Loaded: module[name] as ComponentType }))
  function Beside(props: object) {
    const { Loaded } = useLoaded()
    return Loaded ? <Loaded {...props} /> : <KeysWait />
  }
  return Beside as Module[Name]
}
