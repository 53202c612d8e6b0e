import type { Catalogue } from '../..'

export const hallsText: Catalogue['hallsText'] = {}
