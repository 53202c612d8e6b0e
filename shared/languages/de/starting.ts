import type { Catalogue } from '..'
import { count } from './format'

export const startingText: Catalogue['startingText'] = {
  title: 'Die Kasse startet',
  preparing: 'Der Cluster dieser Kasse wird vorbereitet.',
  reading: 'Das Angebot wird geladen.',
  elapsed: seconds => (seconds < 2 ? '' : `${count(seconds)} s`),
  slow: 'Das dauert länger als sonst. Der erste Start lädt vielleicht etcd herunter; spätere Starts dauern Sekunden.',
}
