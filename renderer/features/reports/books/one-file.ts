import type { bookFiles } from '#shared/reports/book-files'

/** The export for the accountant: the file itself if there is only one, otherwise a ZIP archive. */
export async function asOneFile({ stem, files }: ReturnType<typeof bookFiles>) {
  const [first, second] = files
  if (first && !second) return { name: first.name, content: first.csv }
  const { strToU8, zipSync } = await import('fflate')
  const archive = zipSync(Object.fromEntries(files.map(({ name, csv }) => [name, strToU8(csv)])))
  return { name: `${stem}.zip` as const, content: new Uint8Array(archive) }
}
