import type { bookFiles } from '#shared/reports/book-files'

/** What is saved for the accountant: the only file itself, or a ZIP archive of all. */
export async function asOneFile({ stem, files }: ReturnType<typeof bookFiles>) {
  const [first, second] = files
  if (first && !second) return { name: first.name, content: first.csv }
  const { strToU8, zipSync } = await import('fflate')
  const archive = zipSync(Object.fromEntries(files.map(({ name, csv }) => [name, strToU8(csv)])))
  return { name: `${stem}.zip` as const, content: new Uint8Array(archive) }
}
