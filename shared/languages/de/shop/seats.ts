import type { Catalogue } from '../..'

export const shopSeatsText: Catalogue['shopSeatsText'] = {}
