import type { Catalogue } from '../..'

export const editorText: Catalogue['editorText'] = {}
