import type { Catalogue } from '..'
import { count } from './format'

export const startingText: Catalogue['startingText'] = {
  title: 'Die Kasse startet',
  preparing: 'Diese Kasse wird vorbereitet.',
  reading: 'Das Angebot wird geladen.',
  elapsed: seconds => (seconds < 2 ? '' : `${count(seconds)} s`),
  slow: 'Das dauert länger als sonst. Lassen Sie den Computer an. Erster Start, Update oder Übernahme können Minuten dauern.',
}
