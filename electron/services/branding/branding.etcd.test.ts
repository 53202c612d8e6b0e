import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import jsQR from 'jsqr'
import PostalMime from 'postal-mime'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { picturesIn } from '#shared/branding/branding'
import { usualShopSettings } from '#shared/shop/settings'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { canvasLibrary } from '../../platform/canvas-library'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { order } from '../../tools/testing/shop-orders'
import { type ShopVenue, startShopVenue } from '../../tools/testing/shop-venue'
import { newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { createCanvas, loadImage } = await canvasLibrary()
const productionId = smallVenue.eventId

let venue: ShopVenue
beforeAll(async () => {
  venue = await startShopVenue()
})
afterAll(() => venue[Symbol.asyncDispose]())

/** Red on the left and blue on the right. */
function halves(width: number, height: number) {
  const canvas = createCanvas(width, height)
  const sheet = canvas.getContext('2d')
  for (const [n, color] of ['#ff0000', '#0000ff'].entries()) {
    sheet.fillStyle = color
    sheet.fillRect((n * width) / 2, 0, width / 2, height)
  }
  return canvas
}
const png = (width: number, height: number) => halves(width, height).toBuffer('image/png')
const setPicture = (file: Buffer | null) =>
  venue.staff.branding.setPicture({ productionId, base64: file?.toString('base64') ?? null })
const setLogo = (file: Buffer | null) =>
  venue.staff.branding.setLogo({ base64: file?.toString('base64') ?? null })
const storedHashes = async () =>
  (await allUnder(venue.keys, keyspace.picture.prefix())).map(({ key }) => keyspace.picture.parts(key)?.[0])
const fileOf = async (hash = '') =>
  Buffer.from((await venue.staff.branding.picture({ hash })).url?.split(',')[1] ?? '', 'base64')
async function pixelsOf(file: Buffer) {
  const image = await loadImage(file)
  const sheet = createCanvas(image.width, image.height).getContext('2d')
  sheet.drawImage(image, 0, 0)
  return sheet.getImageData(0, 0, image.width, image.height)
}

it('turns a photo upright, crops it and drops its metadata', async () => {
  const photo = halves(400, 400).toBuffer('image/jpeg')
  const turnedClockwise = '4d4d002a00000008000101120003000000010006000000000000'
  const exif = Buffer.concat([
    Buffer.from('Exif\0\0'),
    Buffer.from(turnedClockwise, 'hex'),
    Buffer.from('my home'),
  ])
  const segment = Buffer.concat([Buffer.from([0xff, 0xe1, 0, exif.length + 2]), exif])
  const { pictures } = await setPicture(Buffer.concat([photo.subarray(0, 2), segment, photo.subarray(2)]))
  const stored = await fileOf(pictures?.[productionId]?.large)
  const { width, height, data } = await pixelsOf(stored)
  const isRed = (x: number, y: number) => (data[4 * (y * width + x)] ?? 0) > 200
  expect([width, height, isRed(1_190, 10), isRed(10, 620)]).toEqual([1_200, 630, true, false])
  expect(stored.includes('my home')).toBe(false)
})

it('keeps even pure noise within the size limits', async () => {
  const canvas = createCanvas(600, 240)
  const noise = canvas.getContext('2d').createImageData(600, 240)
  noise.data.set(randomBytes(noise.data.length))
  canvas.getContext('2d').putImageData(noise, 0, 0)
  await setLogo(canvas.toBuffer('image/png'))
  const { logo, pictures } = await setPicture(canvas.toBuffer('image/png'))
  const { large, small } = pictures?.[productionId] ?? {}
  for (const [hash, mostBytes] of [
    [large, 200_000],
    [small, 40_000],
    [logo, 60_000],
  ] as const)
    expect((await fileOf(hash)).length).toSatisfy((bytes: number) => bytes > 0 && bytes <= mostBytes)
})

const huge = png(8, 8)
huge.writeUInt32BE(60_000, 16)
huge.writeUInt32BE(60_000, 20)

it.each([
  ['an SVG', Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>'), 'wrong-type'],
  ['an empty file', Buffer.alloc(0), 'wrong-type'],
  ['a PNG of 3,600 megapixels', huge, 'too-large'],
  ['a JPEG of 9 megapixels', halves(3_000, 3_000).toBuffer('image/jpeg', 10), 'too-large'],
  ['a PNG that ends after its header', png(8, 8).subarray(0, 30), 'damaged'],
  ['a JPEG that ends before its size', Buffer.from([0xff, 0xd8, 0xff]), 'damaged'],
])('refuses %s, and keeps the picture', async (_, file, why) => {
  const before = await venue.staff.branding.read()
  for (const set of [setPicture, setLogo])
    await expect(set(file)).rejects.toMatchObject({ code: 'PICTURE_UNUSABLE', data: { why } })
  expect(await venue.staff.branding.read()).toEqual(before)
})

it('stores only the pictures in use', async () => {
  await setLogo(png(30, 30))
  const branding = await setPicture(png(80, 40))
  expect(new Set(await storedHashes())).toEqual(picturesIn(branding))
  await setLogo(null)
  await setPicture(null)
  expect(await storedHashes()).toEqual([])
  expect(await venue.staff.branding.picture({ hash: branding.logo ?? '' })).toEqual({})
})

it('merges two managers’ changes to the texts, clears a field, and refuses a website that is a script', async () => {
  const { setTexts } = venue.staff.branding
  await setTexts({ seen: {}, wanted: { phone: '1', hours: 'Never' } })
  await setTexts({ seen: {}, wanted: { privacy: 'None' } })
  expect(await setTexts({ seen: { hours: 'Never' }, wanted: {} })).toEqual(
    expect.objectContaining({ phone: '1', hours: undefined, privacy: 'None' }),
  )
  await expect(setTexts({ seen: {}, wanted: { phone: '2' } })).rejects.toMatchObject({
    code: 'EDITED_MEANWHILE',
  })
  await expect(
    setTexts({ seen: {}, wanted: { website: 'javascript://a.b/%0Aalert(1)' } }),
  ).rejects.toMatchObject({ code: 'BAD_REQUEST' })
})

it('sends emails in the venue’s look, with QR codes that can be scanned and a link to the order', async () => {
  using provider = await startProvider()
  const { staff } = venue
  await staff.branding.setTexts({ seen: {}, wanted: { hours: '<b>Daily</b>', terms: 'No refunds' } })
  await setLogo(png(60, 30))
  await setPicture(png(80, 40))
  const code = 'GIFT-1234-5678'
  await staff.codes.issueGift({ operationId: newId(), code, amountMinor: 500_00, currency: 'EUR' })
  const visitor = venue.visitor()
  const { token } = await order(visitor, seats(0, 1), { codes: [code], name: 'Mira Okafor' })
  const { lines, totalMinor } = await visitor.order({ token })
  const { settings } = await staff.onlineShop.set({ seen: usualShopSettings, wanted: usualShopSettings })
  await staff.onlineShop.set({ seen: settings, wanted: { ...settings, address: 'https://tickets.example' } })
  await staff.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })

  async function received(n: number) {
    await expect.poll(() => provider.taken.length, { timeout: 60_000 }).toBeGreaterThan(n)
    const { html = '', text = '', attachments } = await PostalMime.parse(provider.taken[n]?.source ?? '')
    const files = [...html.matchAll(/src="cid:([^"]+)"/g)].map(([, cid]) =>
      Buffer.from(attachments.find(({ contentId }) => contentId === `<${cid}>`)?.content as ArrayBuffer),
    )
    const images = await Promise.all(files.map(pixelsOf))
    const scanned = images.map(
      ({ data, width, height }) => jsQR(data, width, height)?.data ?? `${width}×${height}`,
    )
    const pdf = Buffer.from(
      attachments.find(({ filename }) => filename?.endsWith('.pdf'))?.content as ArrayBuffer,
    )
    return { html, text, scanned, pdf }
  }
  const tickets = await received(0)
  // Each code is signed afresh, so leave out its time and signature, and compare its seat and order.
  const timeless = (code = '') => code.slice(0, 8) + code.slice(16, 64)
  expect(tickets.scanned.map(timeless)).toEqual([
    '60×30',
    '600×315',
    ...lines.map(({ doorCode }) => timeless(doorCode)),
  ])
  for (const words of [
    'Dear Mira Okafor,',
    `Total paid: €${(totalMinor / 100).toFixed(2)}`,
    `https://tickets.example/order/${token}`,
    'https://tickets.example/terms',
    '<b>Daily</b>',
  ])
    expect(tickets.text).toContain(words)
  expect(tickets.html).not.toContain('<b>')
  expect(tickets.pdf.toString('latin1').match(/\/Subtype \/Image\s+\/Width 60\b/g)).toHaveLength(1)

  const page = execFileSync('pdftoppm', ['-png', '-r', '72', '-l', '1', '-'], { input: tickets.pdf })
  const { data, width } = await pixelsOf(page)
  const inLogo = 4 * (40 * width + 330)
  expect([...data.subarray(inLogo, inLogo + 3)]).toEqual([255, 0, 0])

  const sale = newSale()
  await staff.selling.hold({ ...sale, wanted: seats(5) })
  const until = new Date(venue.clock.now() + 3_600_000).toISOString()
  await staff.selling.reserve({ ...sale, until, customerName: 'Jana Roth' })
  await staff.mail.send({ operationId: newId(), orderId: sale.orderId, address: 'jana@example.test' })
  const reservation = await received(1)
  expect(reservation.text).toContain('Dear Jana Roth,')
  expect(reservation.text).toContain(`    ${reservation.scanned[2]}\n`)
})

it('keeps a picture when its event becomes a production, and deletes that of a production long past', async () => {
  const { staff, keys } = venue
  const { event } = keyspace
  const current = event.read((await keys.get(event.key(productionId))) ?? expect.unreachable())
  const start = new Date(venue.clock.now() - 200 * 86_400_000).toISOString()
  const old = { ...current, eventId: 'old', slug: 'old', start }
  await keys.txn({ compare: [], success: [put(event.key('old'), event.encode(old))] })
  await staff.branding.setPicture({ productionId: 'old', base64: png(10, 90).toString('base64') })
  const { pictures } = await setPicture(png(80, 40))
  await staff.events.joinProduction({ productionId: 'run', eventIds: [productionId] })
  await venue.restart()
  await expect
    .poll(async () => (await venue.staff.branding.read()).pictures, { timeout: 30_000 })
    .toEqual({ run: pictures?.[productionId] })
  expect(new Set(await storedHashes())).toEqual(picturesIn(await venue.staff.branding.read()))
})
