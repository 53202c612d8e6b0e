import type { PrinterInfo } from 'electron'
import type { SystemPrinters } from '../../../application/startup'
import { platform } from '../../../platform/os'
import { problemOf, submit } from '../../../platform/os/cups'
import type { PrintQueue } from '../../../platform/os/model'

/** A printer of Electron's list. Its options are those of CUPS; on Windows they say nothing of its state. */
export const listed = ({ name, displayName, description, options }: PrinterInfo): PrintQueue => ({
  name,
  // On Linux, the name that people gave the printer is its description.
  label: (platform.name === 'linux' && description) || displayName || name,
  problem: problemOf({ ...options }),
})

export const printWithCups: SystemPrinters['print'] = async (name, document, signal) => {
  const { title, widthMm, heightMm } = document
  const media = mediaNames[`${widthMm}x${heightMm}`] ?? `Custom.${widthMm}x${heightMm}mm`
  const options = [`media=${media}`, 'sides=one-sided']
  return submit(name, { title, bytes: await document.pdf(), options }, signal)
}

/** An office printer asks for other paper when it gets its own size as a custom one. */
const mediaNames: Record<string, string> = { '210x297': 'A4', '215.9x279.4': 'Letter' }
