import { type ServerSettings, serverSettings } from '#shared/api/venue-server'
import { programsText } from '../../ui/text/later'
import type { FormProblems } from '../../ui/use-form'

const text = programsText.server
const usualPort = 8480

export interface ServerDraft {
  reach: ServerSettings['reach'] | 'off'
  port: string
  servesApi: boolean
  servesWindow: boolean
  certificateFile: string
  keyFile: string
}

export const draftOf = (settings: ServerSettings | undefined): ServerDraft => ({
  reach: settings?.reach ?? 'off',
  port: String(settings?.port ?? usualPort),
  servesApi: settings?.servesApi ?? true,
  servesWindow: settings?.servesWindow ?? false,
  certificateFile: settings?.tls?.certificateFile ?? '',
  keyFile: settings?.tls?.keyFile ?? '',
})

/** `null` turns the server off. */
export function settingsOf({
  reach,
  port,
  servesApi,
  servesWindow,
  ...files
}: ServerDraft): ServerSettings | null {
  if (reach === 'off') return null
  const tls = { certificateFile: files.certificateFile.trim(), keyFile: files.keyFile.trim() }
  const number = /^\d+$/.test(port.trim()) ? Number(port) : Number.NaN
  return {
    reach,
    port: number,
    servesApi,
    servesWindow,
    ...((tls.certificateFile || tls.keyFile) && { tls }),
  }
}

export function problemsOf(draft: ServerDraft): FormProblems {
  const settings = settingsOf(draft)
  if (!settings) return {}
  const missing = Object.entries(settings.tls ?? {}).filter(([, path]) => path === '')
  return {
    ...(!serverSettings.shape.port.safeParse(settings.port).success && { port: text.portWrong }),
    ...Object.fromEntries(missing.map(([name]) => [name, text.fileWrong])),
  }
}
