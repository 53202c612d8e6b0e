import PostalMime from 'postal-mime'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { chosen, startFoyer } from '../../tools/testing/foyer'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { seatMinor } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

it('emails reprinted tickets to the buyer, only a warning to a typed address, and a notice when a reservation is released', async () => {
  using provider = await startProvider()
  await using foyer = await startFoyer()
  const { staff } = foyer
  const guest = foyer.guest({ at: 'network', address: '10.0.0.1' })
  const mira = { name: 'Mira Okafor', email: 'mira@example.org', password: 'correct horse' }
  await guest.window.register({ ...mira, operationId: newId() })
  const reserved = async (slot: number) => {
    const basket = await chosen(guest, seats(slot))
    await guest.window.reserve(basket)
    return basket.orderId
  }
  const [bought, released, walkUp] = [await reserved(0), await reserved(1), newSale()]
  const step = (orderId: string) => ({ orderId, operationId: newId() })
  await staff.orders.collect({ ...step(bought), payments: cash(seatMinor) })
  await staff.selling.hold({ ...walkUp, wanted: seats(2) })
  await staff.selling.commit({ ...walkUp, payments: cash(seatMinor) })
  await staff.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })
  await staff.mail.send({ ...step(walkUp.orderId), address: 'slip@example.org' })

  const placeAt = (slot: number) => [{ eventId: smallVenue.eventId, areaId: 'hall', slot }]
  await staff.paper.reprint({ ...step(bought), places: placeAt(0) })
  await staff.paper.reprint({ ...step(walkUp.orderId), places: placeAt(2) })
  await staff.orders.releaseReservation(step(released))
  const letters = () =>
    Promise.all(
      provider.taken.map(async ({ to, source }) => {
        const { subject = '', text = '', attachments } = await PostalMime.parse(source)
        return {
          to,
          subject,
          text: text.replace(/\s+/g, ' '),
          files: attachments.filter(({ related }) => !related).map(attachment => attachment.mimeType),
        }
      }),
    )
  const letter = (to: string, subject: string, says: string, files: string[]) => ({
    to,
    subject: expect.stringContaining(subject),
    text: expect.stringContaining(says),
    files,
  })
  await expect
    .poll(letters, { timeout: 60_000 })
    .toEqual(
      expect.arrayContaining([
        letter(mira.email, 'Your new tickets', 'Please use the attached tickets', ['application/pdf']),
        letter('slip@example.org', 'Your new tickets', 'please contact the box office', []),
        letter(mira.email, 'Your reservation has been cancelled', 'seat 2', []),
      ]),
    )
})
