import type { PrinterSettings } from '#shared/paper/printer'

/** The printable width, in built-in font characters and in dots, excluding the margins. */
export const rollWidth = {
  58: { paperMm: 58, columns: 32, dots: 384, codeModule: 6 },
  80: { paperMm: 80, columns: 48, dots: 576, codeModule: 7 },
  '80/42': { paperMm: 80, columns: 42, dots: 512, codeModule: 6 },
}

/** The paper's width. `80/42` is 80 mm paper in a printer that has larger dots and only 42 columns. */
export type RollWidth = keyof typeof rollWidth

/** Epson printers with 180 dpi; most others have 203 dpi. */
const with42Columns = /^TM-(T88|T70)/

/** Whether the number of columns must be derived from the printer's model, because the settings do not specify it. */
export const needsModel = ({ widthMm, columns }: PrinterSettings) => widthMm === 80 && columns === undefined

export function widthOf({ widthMm, columns }: PrinterSettings, model = ''): RollWidth {
  const has42 = columns === undefined ? with42Columns.test(model) : columns === 42
  return widthMm === 80 && has42 ? '80/42' : widthMm
}
