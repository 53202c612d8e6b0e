import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { ShopClient } from '#shared/shop/contract'
import { usualShopSettings } from '#shared/shop/settings'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { claims, formFor, intents, mails, order, payAtStripe } from '../../tools/testing/shop-orders'
import { startShopVenue } from '../../tools/testing/shop-venue'
import { seats, standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId } = smallVenue
const minuteMs = 60_000
const refusal = (code: string) => ({ code })

describe('buying online', () => {
  it('sells tickets with a voucher, a gift card and a donation, and records consent only once paid', async () => {
    await using venue = await startShopVenue({ donationsMinor: [5_00] })
    const discount = { kind: 'percentage', basisPoints: 2_500 } as const
    await venue.staff.codes.setVoucher({
      operationId: newId(),
      code: 'SPRING25',
      wanted: { name: 'Spring', discount },
    })
    await venue.staff.codes.issueGift({
      operationId: newId(),
      code: 'GIFT-1234-5678',
      amountMinor: 20_00,
      currency: 'EUR',
    })
    const visitor = venue.visitor()
    const form = await formFor(visitor, seats(0, 1), {
      codes: ['spring25', 'gift 1234 5678'],
      donationMinor: 5_00,
      wantsNewsletter: true,
    })
    expect(form).toMatchObject({ totalMinor: 65_00, cardMinor: 45_00 })
    const made = await visitor.pay(form)
    const subscribers = async () =>
      (await venue.staff.customerRecords.consenting({ purpose: 'newsletter' })).recipients.length
    expect([await mails(venue), await subscribers()]).toEqual([[], 0])

    const { location } = await payAtStripe(venue, made)
    expect(location).toBe(`${venue.url}/order/${made.token}`)
    const shown = await venue.visitor().order({ token: made.token })
    expect(shown).toMatchObject({ payment: 'paid', totalMinor: 65_00, donatedMinor: 5_00 })
    expect(shown.lines.map(({ doorCode }) => typeof doorCode)).toEqual(['string', 'string'])
    expect([intents(venue), await mails(venue), await subscribers()]).toEqual([
      ['4500 succeeded'],
      ['order'],
      1,
    ])
    expect((await visitor.ticketsPdf({ token: made.token })).base64).toMatch(/^JVBER/)

    // The back button, or a second tab, sends the form again.
    expect(await visitor.pay(form)).toEqual({ token: made.token })
    expect(venue.stripe.sessions()).toHaveLength(1)
  })

  it('needs no card if a gift card covers everything, and takes nothing if the gift card is spent meanwhile', async () => {
    await using venue = await startShopVenue()
    const codes = ['GIFT-1234-5678']
    await venue.staff.codes.issueGift({
      operationId: newId(),
      code: 'GIFT-1234-5678',
      amountMinor: 39_80,
      currency: 'EUR',
    })
    const [slow, quick] = [venue.visitor(), venue.visitor()]
    const form = await formFor(slow, seats(0), { codes })
    expect(form.cardMinor).toBe(50)
    const late = await slow.pay(form)
    expect((await slow.order({ token: late.token })).giftMinor).toBe(form.totalMinor - 50)
    const { token, payUrl } = await order(quick, standing(1), { codes })
    expect([payUrl, (await quick.order({ token })).payment]).toEqual([undefined, 'paid'])
    await payAtStripe(venue, late)
    expect(await slow.order({ token: late.token })).toMatchObject({ payment: 'not-paid', status: 'released' })
    expect([intents(venue), (await mails(venue)).sort()]).toEqual([
      ['50 canceled'],
      ['order', 'payment-not-taken'],
    ])
  })

  it('takes no new orders while sales are paused, but finishes and shows those that were begun', async () => {
    await using venue = await startShopVenue()
    const visitor = venue.visitor()
    const begun = await order(visitor, seats(0))
    const seen = { ...usualShopSettings }
    await venue.staff.onlineShop.set({ seen, wanted: { ...seen, isPaused: true } })
    await expect(visitor.choose({ wanted: standing(1) })).rejects.toMatchObject({ code: 'SHOP_CLOSED' })
    await payAtStripe(venue, begun)
    expect((await visitor.order({ token: begun.token })).payment).toBe('paid')
    await expect.poll(async () => (await visitor.venue({})).isOpen, { timeout: 20_000 }).toBe(false)
  })

  it('gives no tickets for a forged return, a forged link or a changed price', async () => {
    await using venue = await startShopVenue()
    const visitor = venue.visitor()
    const form = await formFor(visitor, seats(0))
    await expect(visitor.pay({ ...form, totalMinor: 1_00, cardMinor: 1_00 })).rejects.toMatchObject(
      refusal('PRICE_CHANGED'),
    )
    await expect(visitor.pay({ ...form, donationMinor: 1 })).rejects.toMatchObject(refusal('NOT_FOUND'))
    await expect(venue.visitor().pay(form)).rejects.toMatchObject(refusal('HOLD_EXPIRED'))
    const { token, payUrl } = await visitor.pay(form)
    const shown = await visitor.order({ token })
    expect([shown.payment, shown.payUrl, shown.lines[0]?.doorCode]).toEqual(['unpaid', payUrl, undefined])
    await expect(visitor.ticketsPdf({ token })).rejects.toMatchObject(refusal('NOT_FOUND'))
    await expect(visitor.order({ token: `${form.orderId}~${'0'.repeat(32)}` })).rejects.toMatchObject(
      refusal('NOT_FOUND'),
    )
  })

  it('keeps the basket if Stripe fails, and says nothing about why', async () => {
    await using venue = await startShopVenue()
    const visitor = venue.visitor()
    const form = await formFor(visitor, seats(0))
    venue.stripe.fail(/POST .*sessions$/, 500)
    await expect(visitor.pay(form)).rejects.toMatchObject({ code: 'SHOP_CLOSED', data: {} })
    expect((await visitor.pay(form)).payUrl).toBeDefined()
  })

  it('frees the seats of unpaid orders without an email, but never those of a paid one', async () => {
    await using venue = await startShopVenue()
    const visitor = venue.visitor()
    const [released, abandoned, paid] = [
      await order(visitor, seats(0)),
      await order(visitor, seats(1)),
      await order(visitor, seats(2)),
    ]
    await expect(order(visitor, seats(3))).rejects.toMatchObject(refusal('TOO_MANY_TRIES'))
    await visitor.choose({ wanted: [] })
    await payAtStripe(venue, paid)
    expect((await visitor.release({ token: released.token })).payment).toBe('not-paid')
    expect((await visitor.release({ token: paid.token })).payment).toBe('paid')
    venue.pass(16 * minuteMs)
    await expect.poll(() => claims(venue)).toBe(1)
    expect((await venue.stripe.open(abandoned.payUrl ?? '')).isOpen).toBe(false)
    expect(await mails(venue)).toEqual(['order'])
  })

  it('sends the tickets to a customer who paid while every till was off', async () => {
    await using venue = await startShopVenue()
    const made = await order(venue.visitor(), seats(0))
    await venue.restart(async () => {
      await payAtStripe(venue, made)
      venue.pass(8 * 60 * minuteMs)
    })
    await expect.poll(() => mails(venue)).toEqual(['order'])
    expect([intents(venue), (await venue.visitor().order({ token: made.token })).payment]).toEqual([
      ['4000 succeeded'],
      'paid',
    ])
  })

  it('sends tickets again to their buyer only, with the same response for any address', async () => {
    await using venue = await startShopVenue()
    const visitor = venue.visitor()
    const made = await order(visitor, seats(0))
    await payAtStripe(venue, made)
    await visitor.order({ token: made.token })
    for (const email of ['nobody@example.test', 'Nora@example.test']) {
      for (let n = 0; n < 3; n++) expect(await visitor.sendTicketsAgain({ email })).toEqual({})
      await expect(visitor.sendTicketsAgain({ email })).rejects.toMatchObject(refusal('TOO_MANY_TRIES'))
    }
    await expect.poll(() => mails(venue)).toHaveLength(4)
  })

  it('limits guesses at codes, even if they arrive at once', async () => {
    await using venue = await startShopVenue()
    const guesses = Array.from({ length: 50 }, (_, n) =>
      venue
        .visitor('192.0.2.1')
        .enterCode({ code: `GUESS${n}` })
        .catch(({ code }) => code),
    )
    expect((await Promise.all(guesses)).filter(code => code === 'CODE_NOT_ACCEPTED')).toHaveLength(40)
    const visitor = venue.visitor('192.0.2.2')
    const { orderId } = await formFor(visitor, seats(0))
    const codes = []
    for (let n = 0; n < 9; n++)
      codes.push(
        await visitor.quote({ orderId, codes: ['NONE'], donationMinor: 0 }).catch(({ code }) => code),
      )
    expect(codes).toEqual([...Array(8).fill('CODE_NOT_ACCEPTED'), 'TOO_MANY_TRIES'])
  })
})

describe('what is on sale online', () => {
  it('opens early and unlocks a price type for a visitor with a code', async () => {
    await using venue = await startShopVenue({ notOnline: ['child'] })
    const at = (minutes: number) => new Date(venue.clock.now() + minutes * minuteMs).toISOString()
    const { event, config } = keyspace
    const stored = event.read((await venue.keys.get(event.key(eventId))) ?? expect.unreachable())
    const [salesFrom, onlineFrom] = [at(120), at(60)]
    const accessCodes = [{ code: 'FRIENDS-27', opensAt: at(-1), priceTypes: ['child'], productionIds: [] }]
    await venue.keys.txn({
      compare: [],
      success: [
        put(event.key(eventId), event.encode({ ...stored, salesFrom, onlineFrom, onlineUntil: at(180) })),
        put(config.accessCodes.key(), config.accessCodes.encode({ accessCodes })),
      ],
    })
    const [friend, stranger] = [venue.visitor(), venue.visitor()]
    const shownTo = async (visitor: ShopClient) => (await visitor.availability({ eventId })).performance
    const child = seats(0).map(seat => ({ ...seat, priceType: 'child' }))
    await expect.poll(() => shownTo(stranger)).toMatchObject({ state: 'not-yet', opensAt: onlineFrom })
    await expect(stranger.choose({ wanted: seats(5) })).rejects.toMatchObject(refusal('NOT_ON_SALE'))
    await friend.enterCode({ code: 'friends 27' })
    expect((await shownTo(friend)).state).toBe('on-sale')
    const made = await order(friend, child)
    await payAtStripe(venue, made)
    expect(await friend.order({ token: made.token })).toMatchObject({ payment: 'paid', totalMinor: 20_00 })

    venue.pass(61 * minuteMs)
    await expect(stranger.choose({ wanted: child })).rejects.toMatchObject(refusal('NOT_FOUND'))
    expect((await stranger.choose({ wanted: seats(5) })).basket?.totalMinor).toBe(40_00)
    venue.pass(120 * minuteMs)
    expect((await shownTo(friend)).state).toBe('closed')
  })

  it('makes a visitor wait while the share is unpaid, and lets them in once an order is paid', async () => {
    await using venue = await startShopVenue({ sharePercent: 25 }, 20)
    const [first, second] = [venue.visitor('192.0.2.1'), venue.visitor('192.0.2.2')]
    const made = await order(first, standing(10))
    expect(await second.choose({ wanted: seats(0, 1) })).toEqual({ waiting: { position: 1 } })
    const waiting = second.wait({})
    await payAtStripe(venue, made)
    await first.order({ token: made.token })
    if ((await waiting).waiting) await expect.poll(() => second.wait({})).toEqual({})
    expect((await second.choose({ wanted: seats(0, 1) })).basket?.lines).toHaveLength(2)
  })
})
