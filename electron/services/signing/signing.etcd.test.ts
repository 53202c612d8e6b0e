import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { SigningDeviceKind } from '#shared/signing/signing'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'
import { closeWith, openShift, sellFor, startDrawerVenue } from '../../tools/testing/drawer-venue'
import { startFakePrinter } from '../../tools/testing/fake-printer'
import { settingsFor } from '../../tools/testing/printing-till'

it('signs each receipt and Z report once with a counter, records a failure, and keeps selling', async () => {
  await using venue = await startDrawerVenue()
  await using printer = await startFakePrinter()
  const { manager, cashier } = await venue.start()
  const use = (device: SigningDeviceKind | null) =>
    manager.signing.setDevice({ operationId: newId(), device })
  const printing = settingsFor(printer.port, { printsTickets: false, printsReceipt: true })
  await manager.paper.setPrinter({ operationId: newId(), printer: printing })
  const shift = await openShift(cashier, 1, 0)

  await sellFor(cashier, 'card')
  await use('stand-in')
  const [{ orderId }] = await Promise.all([sellFor(cashier, 'card'), sellFor(cashier, 'card')])
  await use('silent-stand-in')
  await sellFor(cashier, 'card')
  await use('stand-in')
  const closing = await closeWith(cashier, shift, 0)
  await use(null)
  await sellFor(cashier, 'card')
  await printer.printed(6)
  await cashier.paper.printReceipt({ orderId })
  await printer.printed(7)

  const papers = printer.sheets.map(({ lines }) => lines.join('\n'))
  const signed = papers.map(
    text => /not legally valid.*Counter +(\d+)/s.exec(text)?.[1] ?? /Not signed/.exec(text)?.[0],
  )
  expect(signed).toEqual([undefined, '1', '2', 'Not signed', '3', undefined, expect.stringMatching(/[12]/)])
  expect(papers[0]).toContain('TickETCD 0.0.0-test')

  const { audit, signature } = keyspace
  const { kvs } = await venue.keys.range(signature.prefix(), prefixEnd(signature.prefix()))
  const [first, , failed, z] = kvs.map(signature.read)
  const sealed = await venue.keys.get(audit.key('T01', auditPart(first?.record ?? 0)))
  expect(kvs.map(({ key }) => signature.parts(key)?.[1])).toEqual([
    'R000002',
    'R000003',
    'R000004',
    'Z000001',
  ])
  expect([first?.hash, failed?.signed, z?.hash]).toEqual([
    sealed && audit.read(sealed).hash,
    undefined,
    closing.hash,
  ])
})
