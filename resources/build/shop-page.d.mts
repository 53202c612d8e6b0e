import type { InlineConfig, Plugin } from 'vite'

export function shopPage(input: string, configOf: () => InlineConfig): Plugin
