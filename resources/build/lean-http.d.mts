import type { Plugin } from 'vite'

export function leanHttp(): Plugin
