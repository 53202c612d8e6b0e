import type { ShopProduction } from '#shared/shop/contract'
import { shopPaths } from '#shared/shop/paths'
import { named } from '../words'

/** A production's picture. Without one, its initial stands in a spotlight, in a colour near the venue's own. */
export function Picture({ production, size }: { production: ShopProduction; size: 'small' | 'large' }) {
  const { picture, productionId, name } = production
  const look = 'aspect-[1200/630] w-full bg-hover'
  if (picture)
    return (
      <img
        src={shopPaths.picture(picture[size])}
        alt=""
        loading={size === 'small' ? 'lazy' : 'eager'}
        className={`${look} object-cover`}
      />
    )
  const seed = [...productionId].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 9_973, 0)
  const shade = (lightness: number, turn: number) =>
    `oklch(from var(--house) ${lightness} min(c, 0.13) calc(h + ${(seed % 80) - 40 + turn}))`
  const background = `radial-gradient(circle at ${20 + (seed % 61)}% 0, ${shade(0.62, 25)}, ${shade(0.27, 0)} 85%)`
  return (
    <svg aria-hidden viewBox="0 0 120 63" className={look} style={{ background }}>
      <text x="60" y="45" textAnchor="middle" className="fill-[#fff]/80 font-serif text-[38px]">
        {/[\p{L}\p{N}]/u.exec(named(name).replace(/^(the|an?|der|die|das) /i, ''))?.[0].toUpperCase()}
      </text>
    </svg>
  )
}
