import type { InlineConfig, Plugin } from 'vite'

export function secondPage(input: string, configOf: () => InlineConfig): Plugin
