import { linesBackwards } from '../../../platform/files/lines-backwards'
import { rememberedSales, type SaleJournalLine } from './journal-memory'

function isOf(bytes: Buffer, t: SaleJournalLine['t']): boolean {
  const start = `{"t":"${t}",`
  return bytes.toString('latin1', 0, start.length) === start
}

/** A full disk may have left half a summary. */
function isWhole(bytes: Buffer): boolean {
  try {
    JSON.parse(bytes.toString())
    return true
  } catch {
    return false
  }
}

/** Returns the byte offset of the last summary before the remembered sales, or 0. The journal is read from there. */
export async function startOfRecentPart(path: string): Promise<number> {
  let sales = 0
  for await (const { bytes, start } of linesBackwards(path)) {
    if (isOf(bytes, 'sold')) sales++
    else if (sales >= rememberedSales && isOf(bytes, 'summary') && isWhole(bytes)) return start
  }
  return 0
}
