import type { Catalogue } from '../..'

export const planFilesText: Catalogue['planFilesText'] = {}
