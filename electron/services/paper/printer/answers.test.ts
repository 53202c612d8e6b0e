import { expect, it } from 'vitest'
import { createAnswerReader, statusOf } from './answers'

const [xon, xoff] = [0x11, 0x13]

it('discards unsolicited messages, wherever the packet boundaries fall', () => {
  const automatic = [0x18, xoff, 0x00, 0x0c, xon, 0x00]
  const switchedOn = [0x3b, 0x31, 0x00]
  const model = [0x5f, ...Buffer.from('TM-'), xoff, ...Buffer.from('T88V'), 0x00]
  const bytes = Uint8Array.of(...automatic, 0x32, ...switchedOn, ...model, ...automatic, 0x03, xon)
  for (let cut = 0; cut <= bytes.length; cut++) {
    const read = createAnswerReader()
    expect([...read(bytes.subarray(0, cut)), ...read(bytes.subarray(cut))]).toEqual([
      { is: 'status', byte: 0x32 },
      { is: 'model', name: 'TM-T88V' },
      { is: 'confirmation', paperLow: true },
    ])
  }
})

it.each(['HTTP/1.1 400', '<!DOCTYPE HTML>', 'SSH-2.0-OpenSSH', '220 mail ready', '_'.repeat(100)])(
  'detects garbage in %s',
  said => expect(createAnswerReader()(Buffer.from(said))).toContainEqual({ is: 'rubbish' }),
)

it('decodes a status byte', () => {
  expect([0x12, 0x32, 0x16, 0x52].map(byte => statusOf('stop', byte).problem)).toEqual([
    undefined,
    'out-of-paper',
    'cover-open',
    'fault',
  ])
  expect([0x12, 0x1e, 0x72].map(byte => statusOf('paper', byte))).toEqual([
    { paperLow: false },
    { paperLow: true },
    { paperLow: false, problem: 'out-of-paper' },
  ])
})
