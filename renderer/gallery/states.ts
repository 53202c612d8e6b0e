import type { State } from './state'

const ofFeatures = import.meta.glob<Record<string, State>>('../features/*/gallery.ts', {
  eager: true,
  import: 'states',
})

/** Every state that the gallery shows, as `screen/state`. */
export const states: Record<string, State> = Object.assign({}, ...Object.values(ofFeatures))
