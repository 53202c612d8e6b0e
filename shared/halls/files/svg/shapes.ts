import type { XmlElement } from '@rgrove/parse-xml'
import { svgPathProperties } from 'svg-path-properties'
import {
  applyToPoints,
  compose,
  fromDefinition,
  fromTransformAttribute,
  identity,
  type Matrix,
  translate,
} from 'transformation-matrix'
import { UnreadableFile } from '../../../files/unreadable'
import { childrenOf, elementsIn, tagOf } from '../../../files/xml'
import { seatsAtMost } from '../../plan'
import type { Point } from '../../seating-blocks'
import { boxOf, ellipse, middleOf, rectangle } from '../geometry'

/** An SVG shape at its position on the page. `x` and `y` are its centre. */
export interface SvgShape extends Point {
  tag: string
  points: Point[]
  width: number
  height: number
  fill: string | undefined
  /** The shape's id or title, or the content of a text element. */
  name: string
  /** The names of its enclosing groups, outermost first. */
  groups: readonly string[]
  /** The `data-` attributes of the shape and its groups. */
  data: Readonly<Record<string, string>>
}

export const sizeOf = ({ width, height }: SvgShape): number => Math.max(width, height)

type Inherited = Pick<SvgShape, 'fill' | 'groups' | 'data'> & { matrix: Matrix; depth: number }

const containers = new Set(['svg', 'g', 'a', 'switch', 'symbol'])
const elementsAtMost = 5 * seatsAtMost
const depthAtMost = 100

/** The visible shapes of an SVG, with all transforms applied. @throws UnreadableFile */
export function shapesOf(root: XmlElement): SvgShape[] {
  const styleOf = stylesOf(root)
  const byId = new Map(descendantsOf(root).map(element => [`#${element.attributes.id}`, element]))
  const shapes: SvgShape[] = []
  let visited = 0
  const visit = (element: XmlElement, outer: Inherited, usedAs?: string) => {
    // A `use` element can refer to itself, or repeat a drawing without limit.
    if (++visited > elementsAtMost) throw new UnreadableFile('too-many-seats', seatsAtMost)
    if (outer.depth > depthAtMost) throw new UnreadableFile('broken')
    const { attributes } = element
    const tag = tagOf(element)
    if (styleOf(element, 'display') === 'none' || (tag === 'symbol' && usedAs === undefined)) return
    const name = usedAs ?? nameOf(element)
    const matrix = compose(outer.matrix, ...transformsOf(element, outer.depth))
    const data = { ...outer.data, ...dataOf(element) }
    const own = {
      ...outer,
      matrix,
      data,
      fill: styleOf(element, 'fill') ?? outer.fill,
      depth: outer.depth + 1,
    }
    const used = tag === 'use' && byId.get(attributes.href ?? attributes['xlink:href'] ?? '')
    const groups = name && outer.depth > 0 ? [...outer.groups, name] : outer.groups
    if (used) visit(used, own, name)
    else if (containers.has(tag)) for (const child of childrenOf(element)) visit(child, { ...own, groups })
    else {
      const points = applyToPoints(matrix, outlineOf(element))
      const { left, top, right, bottom } = boxOf(points)
      const size = { ...middleOf(points), width: right - left, height: bottom - top }
      if (points.length > 0 && Number.isFinite(size.width + size.height))
        shapes.push({ tag, points, ...size, fill: own.fill, name, groups: outer.groups, data })
    }
  }
  visit(root, { matrix: identity(), fill: undefined, groups: [], data: {}, depth: 0 })
  return shapes
}

const descendantsOf = (element: XmlElement): XmlElement[] =>
  childrenOf(element).flatMap(child => [child, ...descendantsOf(child)])

/** Illustrator escapes characters that are invalid in an id as `_x31_`, and appends `_1_` to duplicate ids. */
function nameOf(element: XmlElement): string {
  if (tagOf(element) === 'text') return element.text.trim()
  const { id = '', 'inkscape:label': label, 'data-name': given } = element.attributes
  const name = label ?? given ?? childrenOf(element, 'title')[0]?.text ?? id
  return name
    .replace(/_x([\dA-F]{2,4})_/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)))
    .replace(/_\d+_$/, '')
    .trim()
}

const dataOf = ({ attributes }: XmlElement) =>
  Object.fromEntries(
    Object.entries(attributes).flatMap(([name, value]) =>
      name.startsWith('data-') ? [[name.slice(5), value]] : [],
    ),
  )

/** Reads a property from an element's style, from the rules for its classes, or from its attribute. */
function stylesOf(root: XmlElement) {
  const rules = new Map<string, string>()
  for (const rule of elementsIn(root, 'style').flatMap(({ text }) => text.split('}'))) {
    const [selectors = '', body = ''] = rule.split('{')
    for (const selector of selectors.split(','))
      rules.set(selector.trim(), `${body};${rules.get(selector.trim()) ?? ''}`)
  }
  const patterns = { fill: /(?:^|;)\s*fill\s*:\s*([^;\s]+)/, display: /(?:^|;)\s*display\s*:\s*([^;\s]+)/ }
  return ({ attributes }: XmlElement, property: keyof typeof patterns) => {
    const ofClasses = attributes.class?.split(/\s+/).map(name => rules.get(`.${name}`)) ?? []
    return patterns[property].exec([attributes.style, ...ofClasses].join(';'))?.[1] ?? attributes[property]
  }
}

const lengthOf = ({ attributes }: XmlElement, name: string) => Number.parseFloat(attributes[name] ?? '') || 0

function transformsOf(element: XmlElement, depth: number): Matrix[] {
  const { transform = '' } = element.attributes
  const isShifted = depth > 0 && ['use', 'svg'].includes(tagOf(element))
  const shift = isShifted ? [translate(lengthOf(element, 'x'), lengthOf(element, 'y'))] : []
  if (!transform.includes('(')) return shift
  try {
    return [...fromDefinition(fromTransformAttribute(transform)), ...shift]
  } catch {
    throw new UnreadableFile('broken')
  }
}

function outlineOf(element: XmlElement): Point[] {
  const of = (name: string) => lengthOf(element, name)
  const { d = '', points = '' } = element.attributes
  switch (tagOf(element)) {
    case 'circle':
      return ellipse(of('cx'), of('cy'), of('r'))
    case 'ellipse':
      return ellipse(of('cx'), of('cy'), of('rx'), of('ry'))
    case 'rect':
      return rectangle(of('x'), of('y'), of('width'), of('height'))
    case 'polygon':
      return pointsAlong(`M${points}z`)
    case 'path':
      return pointsAlong(d)
    case 'text': {
      const placed = 'x' in element.attributes ? element : (childrenOf(element)[0] ?? element)
      return [{ x: lengthOf(placed, 'x'), y: lengthOf(placed, 'y') }]
    }
    default:
      return []
  }
}

const pointsOnCurve = 8

function pointsAlong(path: string): Point[] {
  try {
    return new svgPathProperties(path).getParts().flatMap(part => {
      const isStraight =
        part.length <= Math.hypot(part.end.x - part.start.x, part.end.y - part.start.y) * 1.001
      const count = isStraight ? 1 : pointsOnCurve
      return Array.from({ length: count }, (_, n) =>
        n === 0 ? part.start : part.getPointAtLength((part.length * n) / count),
      )
    })
  } catch {
    // Ignore a broken path, as a browser does.
    return []
  }
}
