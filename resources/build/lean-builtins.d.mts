import type { Plugin } from 'vite'

export function leanBuiltins(): Plugin
