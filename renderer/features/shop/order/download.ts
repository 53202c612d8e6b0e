export function download(content: BlobPart, type: string, fileName: string): void {
  const href = URL.createObjectURL(new Blob([content], { type }))
  Object.assign(document.createElement('a'), { href, download: fileName }).click()
}
