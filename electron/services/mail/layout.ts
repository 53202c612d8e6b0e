import type { EmailBlock } from '#shared/mail/mail'

/** Renders an email as plain text. Table columns are padded to line up in a monospace font. */
export function asText(body: readonly EmailBlock[]): string {
  const blocks = body.map(block => {
    if (typeof block === 'string') return block
    if ('heading' in block) return block.heading
    if ('code' in block) return `    ${block.code}`
    if ('link' in block) return `${block.label}:\n${block.link}`
    const rows = [block.head, ...block.rows]
    const widths = block.head.map((_, n) => Math.max(...rows.map(row => row[n]?.length ?? 0)))
    const padded = (cell: string, n: number) => cell[n === 0 ? 'padEnd' : 'padStart'](widths[n] ?? 0)
    return rows.map(row => row.map(padded).join('  ').trimEnd()).join('\n')
  })
  return `${blocks.join('\n\n')}\n`
}

/** Renders an email as HTML with no external resources. All text is escaped. */
export function asHtml(body: readonly EmailBlock[], foot: readonly EmailBlock[], language: string): string {
  const html = (block: EmailBlock) => {
    if (typeof block === 'string') return `<p dir="auto">${escaped(block)}</p>`
    if ('heading' in block)
      return `<h2 dir="auto" style="font-size:1.1em;margin:1.4em 0 0">${escaped(block.heading)}</h2>`
    if ('code' in block)
      return `<p style="font:bold 2em ui-monospace,monospace;letter-spacing:0.12em;margin:0.5em 0">${escaped(block.code)}</p>`
    if ('link' in block) return `<p><a href="${escaped(block.link)}">${escaped(block.label)}</a></p>`
    const rows = [tableRow('th', block.head), ...block.rows.map(row => tableRow('td', row))]
    return `<table style="border-collapse:collapse;margin:0.8em 0">\n${rows.join('\n')}\n</table>`
  }
  const smallPrint = 'border-top:1px solid #ccc;margin-top:2em;font-size:0.85em;color:#666'
  return [
    `<!doctype html><html lang="${language}">`,
    '<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"></head>',
    '<body style="font-family:system-ui,sans-serif;line-height:1.5;max-width:40em">',
    ...body.map(html),
    ...(foot.length > 0 ? [`<div style="${smallPrint}">`, ...foot.map(html), '</div>'] : []),
    '</body></html>',
  ].join('\n')
}

function tableRow(tag: 'th' | 'td', cells: readonly string[]): string {
  const look = (n: number) =>
    `border-bottom:1px solid #ccc;padding:0.2em 0.6em;text-align:${n === 0 ? 'left' : 'right'}`
  return `<tr>${cells.map((cell, n) => `<${tag} dir="auto" style="${look(n)}">${escaped(cell)}</${tag}>`).join('')}</tr>`
}

const escaped = (text: string) =>
  text.replace(/[&<>"']/g, sign => `&#${sign.charCodeAt(0)};`).replaceAll('\n', '<br>')
