import type { Plugin, Rollup } from 'vite'

export function initialScriptLimit(): Plugin
export function initialChunks(bundle: Rollup.OutputBundle): Rollup.OutputChunk[]
export function initialChunkOf(
  id: string,
  context: Pick<Rollup.PluginContext, 'getModuleInfo'>,
): string | null
