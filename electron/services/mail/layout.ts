import type { EmailBlock } from '#shared/mail/mail'
import { inkOn } from '../paper'

/** Renders an email as plain text. Table columns are padded to line up in a monospace font. */
export function asText(body: readonly EmailBlock[]): string {
  const blocks = body.flatMap(block => {
    if (typeof block === 'string') return block
    if ('heading' in block) return block.heading
    if ('code' in block) return `    ${block.code}`
    if ('qr' in block) return []
    if ('link' in block) return `${block.label}:\n${block.link}`
    const rows = [block.head, ...block.rows]
    const widths = block.head.map((_, n) => Math.max(...rows.map(row => row[n]?.length ?? 0)))
    const padded = (cell: string, n: number) => cell[n === 0 ? 'padEnd' : 'padStart'](widths[n] ?? 0)
    return rows.map(row => row.map(padded).join('  ').trimEnd()).join('\n')
  })
  return `${blocks.join('\n\n')}\n`
}

/** What makes an email look like the venue's. */
export interface EmailLook {
  language: string
  venueName: string
  accent: string
  /** The alternative text for a QR code. */
  qrName: string
  logo: { cid: string; width: number; height: number } | undefined
  /** The content id of each block's embedded image. */
  images: ReadonlyMap<EmailBlock, string>
}

const table = (style: string, rows: string) =>
  `<table role="presentation" width="100%" cellpadding="0" cellspacing="0" style="${style}">${rows}</table>`
const cell = (style: string, content: string) => `<tr><td style="${style}">${content}</td></tr>`

/**
 * Renders an email as HTML with no external resources. All text is escaped. It uses tables and inline styles, because
 * mail clients ignore most other layout.
 */
export function asHtml(body: readonly EmailBlock[], foot: readonly EmailBlock[], look: EmailLook): string {
  const { language, venueName, accent, logo } = look
  const mark = logo
    ? `<img src="cid:${logo.cid}" alt="" width="${logo.width}" height="${logo.height}" style="vertical-align:middle;margin-right:12px">`
    : ''
  const name = `<span dir="auto" style="font-size:20px;font-weight:bold;vertical-align:middle">${escaped(venueName)}</span>`
  const smallPrint = foot.map(block =>
    typeof block === 'object' && 'link' in block
      ? `<p style="margin:8px 0"><a href="${escaped(block.link)}" style="color:#474e5d">${escaped(block.label)}</a></p>`
      : blockHtml(block, look),
  )
  const white = 'background:#ffffff;padding:'
  return [
    `<!doctype html><html lang="${language}">`,
    '<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light only"></head>',
    '<body style="margin:0;padding:12px 8px;background:#f1f3f6">',
    table(
      'max-width:600px;margin:0 auto;font:16px/1.5 system-ui,Arial,sans-serif;color:#141821;overflow-wrap:anywhere',
      [
        cell(`${white}16px 20px;border-top:6px solid ${accent};border-bottom:1px solid #e3e6eb`, mark + name),
        cell(`${white}4px 20px`, body.map(block => blockHtml(block, look)).join('\n')),
        cell('padding:4px 20px;font-size:14px;color:#474e5d', smallPrint.join('\n')),
      ].join('\n'),
    ),
    '</body></html>',
  ].join('\n')
}

function blockHtml(block: EmailBlock, { accent, qrName, images }: EmailLook): string {
  if (typeof block === 'string') return `<p dir="auto">${withWholeNumbers(escaped(block))}</p>`
  const cid = images.get(block)
  if ('heading' in block) {
    const picture = `<img src="cid:${cid}" alt="" width="560" style="display:block;width:100%;height:auto;margin-top:24px;border-radius:8px">`
    return `${cid ? picture : ''}<h2 dir="auto" style="font-size:20px;line-height:1.25;margin:16px 0 -8px">${escaped(block.heading)}</h2>`
  }
  // The longest code fits on one line of a small phone.
  if ('code' in block)
    return `<p style="font:bold ${block.code.length > 10 ? 20 : 32}px ui-monospace,Consolas,monospace;white-space:nowrap;text-align:center;margin:12px 0">${escaped(block.code)}</p>`
  if ('qr' in block) {
    const code = `<img src="cid:${cid}" alt="${escaped(qrName)}" width="240" height="240">`
    const caption = block.caption
      ? `<div dir="auto" style="font-weight:bold">${escaped(block.caption)}</div>`
      : ''
    return table(
      'margin:24px 0;border:1px solid #cbd1da;border-radius:8px',
      cell('padding:12px;text-align:center', caption + code),
    )
  }
  if ('link' in block)
    return `<p><a href="${escaped(block.link)}" style="display:inline-block;padding:12px 20px;border-radius:8px;background:${accent};color:${inkOn(accent)};font-weight:bold;text-decoration:none">${escaped(block.label)}</a></p>`
  const rows = [tableRow('th', block.head), ...block.rows.map(row => tableRow('td', row))]
  return `<table style="border-collapse:collapse;margin:0.8em 0;overflow-wrap:normal">\n${rows.join('\n')}\n</table>`
}

function tableRow(tag: 'th' | 'td', cells: readonly string[]): string {
  const look = (n: number) =>
    `border-bottom:1px solid #ccc;padding:0.2em 0.6em;text-align:${n === 0 ? 'left' : 'right'}`
  return `<tr>${cells.map((cell, n) => `<${tag} dir="auto" style="${look(n)}">${escaped(cell)}</${tag}>`).join('')}</tr>`
}

const escaped = (text: string) =>
  text.replace(/[&<>"']/g, sign => `&#${sign.charCodeAt(0)};`).replaceAll('\n', '<br>')

/** A line would otherwise break at the hyphen of an order number such as `T03-000123`. */
const withWholeNumbers = (html: string) =>
  html.replace(/\b[A-Z\d]+-\d{6,}\b/g, '<span style="white-space:nowrap">$&</span>')
