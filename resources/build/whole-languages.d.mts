import type { Plugin } from 'vite'

export function wholeLanguages(): Plugin
