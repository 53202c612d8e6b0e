// A printer's status bytes, as defined in Epson's ESC/POS reference.

export interface Sensors {
  isOutOfPaper: boolean
  isCoverOpen: boolean
  isPaperLow: boolean
}

const bits = (mask: number, isSet: boolean) => (isSet ? mask : 0)

/** The response to DLE EOT `n`. */
export function realTimeStatus(n: number, { isOutOfPaper, isCoverOpen, isPaperLow }: Sensors): number {
  if (n === 2) return 0x12 | bits(0x04, isCoverOpen) | bits(0x20, isOutOfPaper)
  if (n === 4) return 0x12 | bits(0x0c, isPaperLow) | bits(0x60, isOutOfPaper)
  return 0x12
}

/** The response to GS r 1. */
export const paperStatus = ({ isOutOfPaper, isPaperLow }: Sensors) =>
  bits(0x03, isPaperLow) | bits(0x0c, isOutOfPaper)

/** The four bytes of Automatic Status Back. */
export function automaticStatus(sensors: Sensors): number[] {
  const { isOutOfPaper, isCoverOpen } = sensors
  return [
    0x10 | bits(0x08, isOutOfPaper || isCoverOpen) | bits(0x20, isCoverOpen),
    0,
    paperStatus(sensors),
    0,
  ]
}
