import { encodeQR } from 'qr'
import { newId } from '#shared/base/ids'
import { catalogueFor } from '#shared/languages/all'
import type { EmailBlock } from '#shared/mail/mail'
import { settingOf, venueOf } from '../../data/replica'
import { canvasLibrary } from '../../platform/canvas-library'
import type { Uses } from '../../terminal/uses'
import { type Picture, readPicture } from '../branding'
import { paperVenue } from '../paper'
import type { EmailLook } from './layout'
import type { MailRecipient } from './outbox'

/** Keeps an email about a whole season small. */
const mostPictures = 3
const logoBox = { width: 160, height: 48 }

/** The look of an email, and the images that it embeds. Mail clients block images that they would have to fetch. */
export async function lookOf(
  sources: Uses<'connection' | 'replica'>,
  body: readonly EmailBlock[],
  reader: MailRecipient,
) {
  const { state } = sources.replica
  const embedded: { cid: string; filename: string; contentType: string; content: Buffer }[] = []
  const embed = (name: string, { type, bytes }: Picture) => {
    const filename = `${name}-${embedded.length + 1}.${type === 'image/png' ? 'png' : 'jpg'}`
    // Some clients share content ids between the messages of a conversation, and would show an earlier ticket's code.
    const cid = `${newId()}@ticketcd`
    embedded.push({ cid, filename, contentType: type, content: bytes })
    return cid
  }
  const logo = await readPicture(sources, settingOf(state, 'branding')?.logo)
  const images = new Map<EmailBlock, string>()
  const look: EmailLook = {
    language: reader.language,
    venueName: venueOf(state)?.name ?? '',
    accent: paperVenue(state).accent,
    qrName: catalogueFor(reader).mailText.letter.qrCode,
    logo: logo && { cid: embed('logo', logo), ...logoSize(logo.bytes) },
    images,
  }
  const shown = new Set<string>()
  for (const block of body) {
    if (typeof block === 'string') continue
    if ('qr' in block) images.set(block, embed('code', await qrPicture(block.qr)))
    if (!('heading' in block) || !block.picture || shown.has(block.picture) || shown.size === mostPictures)
      continue
    shown.add(block.picture)
    const picture = await readPicture(sources, block.picture)
    if (picture) images.set(block, embed('picture', picture))
  }
  return { look, embedded }
}

/** Outlook ignores an image's maximum size, so both sides are given. They are in the PNG file's header. */
function logoSize(png: Buffer) {
  const [width, height] = [png.readUInt32BE(16), png.readUInt32BE(20)]
  const scale = Math.min(logoBox.width / width, logoBox.height / height)
  return { width: Math.ceil(width * scale), height: Math.ceil(height * scale) }
}

/** The image includes its white quiet zone, so that it can be scanned in a client's dark mode too. */
async function qrPicture(text: string): Promise<Picture> {
  const rows = encodeQR(text, 'raw', { ecc: 'medium', border: 4 })
  const module = 8
  const canvas = (await canvasLibrary()).createCanvas(rows.length * module, rows.length * module)
  const sheet = canvas.getContext('2d')
  sheet.fillStyle = '#ffffff'
  sheet.fillRect(0, 0, canvas.width, canvas.height)
  sheet.fillStyle = '#000000'
  for (const [y, row] of rows.entries())
    for (const [x, isDark] of row.entries())
      if (isDark) sheet.fillRect(x * module, y * module, module, module)
  return { type: 'image/png', bytes: await canvas.encode('png') }
}
