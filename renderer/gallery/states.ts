import type { GalleryState } from './state'

const ofFeatures = import.meta.glob<Record<string, GalleryState>>('../features/*/gallery.ts', {
  eager: true,
  import: 'states',
})

/** Every state that the gallery shows, as `screen/state`. */
export const states: Record<string, GalleryState> = Object.assign({}, ...Object.values(ofFeatures))
