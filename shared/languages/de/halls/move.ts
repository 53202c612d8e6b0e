import type { Catalogue } from '../..'

export const moveText: Catalogue['moveText'] = {}
