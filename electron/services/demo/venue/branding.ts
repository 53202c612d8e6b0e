import type { Branding } from '#shared/branding/branding'
import rendered from '../../../../resources/demo/pictures/rendered.json' with { type: 'json' }
import type { Txn } from '../../../cluster/etcd/model'
import { absent, put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { hashOf, type Picture, pictureWrites } from '../../branding'
import type { Demo } from './editions'

/** Gives the demo its logo, pictures, contact details and legal texts. The drawings are small enough for one transaction. */
export function brandingTxn({ brandingTexts, reword }: Demo): Txn {
  const all: Picture[] = []
  const stored = (type: Picture['type'], base64: string) => {
    const picture = { type, bytes: Buffer.from(base64, 'base64') }
    all.push(picture)
    return hashOf(picture)
  }
  const pictures = rendered.productions.map(({ id, large, small }) => [
    reword(id),
    { large: stored('image/jpeg', large), small: stored('image/jpeg', small) },
  ])
  const branding: Branding = {
    ...brandingTexts,
    logo: stored('image/png', rendered.logo),
    pictures: Object.fromEntries(pictures),
  }
  const kind = keyspace.config.branding
  return {
    compare: [absent(kind.key())],
    success: [put(kind.key(), kind.encode(branding)), ...pictureWrites({}, branding, all)],
  }
}
