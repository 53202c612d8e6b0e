import type { Catalogue } from '../..'

export const typingText: Catalogue['typingText'] = {}
