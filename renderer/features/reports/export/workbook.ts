import { type ExportableReport, sheetOf } from '#shared/reports/report-sheet'

/** A report's table as an XLSX file. The writer library is loaded on demand. */
export async function workbookOf(report: ExportableReport): Promise<Blob> {
  const { default: writeWorkbook } = await import('write-excel-file/universal')
  return writeWorkbook([sheetOf(report)]).toBlob()
}
