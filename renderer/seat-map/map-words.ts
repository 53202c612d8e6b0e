import { catalogue } from '../ui/text/language'
import { named } from '../ui/text/own-names'
import type { MapWords } from './section-names'

/** The map's text in this page's language. The online shop has its own, so that customers do not download the catalogue. */
export const mapWords: MapWords = {
  named,
  get planText() {
    return catalogue.planText
  },
}
