import type { PrinterInfo } from 'electron'
import type { SystemPrinters } from '../../../application/startup'
import { platform } from '../../../platform/os'
import { problemOf, submit } from '../../../platform/os/cups'
import type { PrintQueue } from '../../../platform/os/model'

/** Converts a printer from Electron's list. The options come from CUPS; on Windows they do not include the printer's state. */
export const listed = ({ name, displayName, description, options }: PrinterInfo): PrintQueue => ({
  name,
  // On Linux, the user-assigned printer name is in the description.
  label: (platform.name === 'linux' && description) || displayName || name,
  problem: problemOf({ ...options }),
})

export const printWithCups: SystemPrinters['print'] = async (name, document, signal) => {
  const { title, widthMm, heightMm } = document
  const media = mediaNames[`${widthMm}x${heightMm}`] ?? `Custom.${widthMm}x${heightMm}mm`
  const options = [`media=${media}`, 'sides=one-sided']
  return submit(name, { title, bytes: await document.pdf(), options }, signal)
}

/** An office printer prompts for different paper if a standard size is sent as a custom size. */
const mediaNames: Record<string, string> = { '210x297': 'A4', '215.9x279.4': 'Letter' }
