import { type ReactVirtualizerOptions, useVirtualizer, type Virtualizer } from '@tanstack/react-virtual'
import { type RefObject, useLayoutEffect, useSyncExternalStore } from 'react'

type ElementVirtualizerOptions = ReactVirtualizerOptions<HTMLElement, Element>

export interface VirtualRowsOptions
  extends Partial<
    Pick<ElementVirtualizerOptions, 'getItemKey' | 'overscan' | 'scrollPaddingStart' | 'scrollPaddingEnd'>
  > {
  count: number
  scroller: RefObject<HTMLElement | null>
  /** A row's height in pixels, before scaling for a large screen. */
  heightOf(index: number): number
}

/** A long list that renders only its visible rows. The rows scale with the screen. */
export function useVirtualRows(options: VirtualRowsOptions): {
  virtual: Virtualizer<HTMLElement, Element>
  scale: number
} {
  const { scroller, heightOf, scrollPaddingStart = 0, ...more } = options
  const scale = useScale()
  const virtual = useVirtualizer<HTMLElement, Element>({
    ...more,
    getScrollElement: () => scroller.current,
    estimateSize: index => heightOf(index) * scale,
    scrollPaddingStart: scrollPaddingStart * scale,
  })
  const { measure } = virtual
  // biome-ignore lint/correctness/useExhaustiveDependencies: what was measured is of another screen.
  useLayoutEffect(measure, [scale])
  return { virtual, scale }
}

const follow = (changed: () => void) => {
  window.addEventListener('resize', changed)
  return () => window.removeEventListener('resize', changed)
}

const scaleNow = () =>
  Number.parseFloat(getComputedStyle(document.documentElement).getPropertyValue('--px')) || 1

/** This screen's UI scale factor (`--px` in base.css), for sizes that are computed in script. */
function useScale(): number {
  return useSyncExternalStore(follow, scaleNow)
}
