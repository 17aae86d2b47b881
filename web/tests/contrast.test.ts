import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ACCENT_COLORS } from '../src/features/appearance/layoutStore.ts'

type Color = readonly [number, number, number]
type Tokens = Readonly<Record<string, string>>

const read = (name: string) => readFileSync(join(import.meta.dirname, '../src/theme', name), 'utf8')
const tokensIn = (css: string): Tokens =>
  Object.fromEntries([...css.matchAll(/--([\w-]+):\s*([^;]+);/g)].map(([, name, value]) => [name, value]))

const dark = tokensIn(read('dark.css'))
const schemes: Readonly<Record<string, Tokens>> = { dark, light: { ...dark, ...tokensIn(read('light.css')) } }
const accentTokens = Object.fromEntries(
  [...read('tokens.css').matchAll(/\[data-accent="(\w+)"\] \{\s*--accent: var\(--(\w+)\)/g)].map(
    ([, accent, token]) => [accent, token ?? ''],
  ),
)

function parseColor(tokens: Tokens, name: string): Color {
  const value = tokens[name] ?? ''
  const hex = /^#([0-9a-f]{2})([0-9a-f]{2})([0-9a-f]{2})$/.exec(value)
  if (!hex) {
    throw new Error(`--${name} is “${value}”, not #rrggbb`)
  }
  return [1, 2, 3].map((i) => Number.parseInt(hex[i] ?? '', 16)) as unknown as Color
}

const mix = (over: Color, under: Color, part: number): Color =>
  over.map((value, i) => value * part + (under[i] ?? 0) * (1 - part)) as unknown as Color

const linear = (value: number) => (value <= 10.31 ? value / 3294.6 : ((value / 255 + 0.055) / 1.055) ** 2.4)
const luminance = ([r, g, b]: Color) => 0.2126 * linear(r) + 0.7152 * linear(g) + 0.0722 * linear(b)

function contrast(a: Color, b: Color): number {
  const [light = 0, dim = 0] = [luminance(a), luminance(b)].sort((x, y) => y - x)
  return (light + 0.05) / (dim + 0.05)
}

const TEXT_TOKENS = ['text', 'soft', 'dim', 'red', 'orange', 'green', 'cyan', 'amber', 'accent']
const BACKGROUND_TOKENS = ['background', 'surface', 'raised', 'elevated']

/** Each background as it is, with the accent tint of selected items, and with the tint of banners. */
function getBackgrounds(tokens: Tokens): readonly (readonly [string, Color])[] {
  const [accent, pageBackground] = [parseColor(tokens, 'accent'), parseColor(tokens, 'background')]
  const plain = BACKGROUND_TOKENS.map((name) => [name, parseColor(tokens, name)] as const)
  return [
    ...plain,
    ...plain.map(([name, under]) => [`${name} washed`, mix(accent, under, 0.08)] as const),
    ['warning banner', mix(parseColor(tokens, 'amber'), pageBackground, 0.1)],
    ['error banner', mix(parseColor(tokens, 'red'), pageBackground, 0.12)],
  ]
}

const themes = Object.keys(schemes).flatMap((scheme) =>
  ACCENT_COLORS.map((accent) => [scheme, accent] as const),
)

it.each(themes)('every text color has enough contrast on every background: %s, %s', (scheme, accent) => {
  const schemeTokens = schemes[scheme] ?? {}
  const tokens = { ...schemeTokens, accent: schemeTokens[accentTokens[accent] ?? ''] ?? '' }
  const failures = getBackgrounds(tokens).flatMap(([background, under]) =>
    TEXT_TOKENS.map((token) => [token, contrast(parseColor(tokens, token), under)] as const)
      .filter(([, ratio]) => ratio < 4.5)
      .map(([token, ratio]) => `${token} on ${background}: ${ratio.toFixed(2)}`),
  )
  expect(failures).toEqual([])
})

it.each(themes)('text on the accent color has enough contrast: %s, %s', (scheme, accent) => {
  const tokens = schemes[scheme] ?? {}
  const ratio = contrast(parseColor(tokens, 'on-accent'), parseColor(tokens, accentTokens[accent] ?? ''))
  expect(ratio).toBeGreaterThanOrEqual(4.5)
})

/** Converts to Oklab, in which the distance between two colors follows their perceived difference. */
function toOklab(color: Color): Color {
  const [r = 0, g = 0, b = 0] = color.map(linear)
  const l = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b)
  const m = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b)
  const s = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b)
  return [
    0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s,
    1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s,
    0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s,
  ]
}

function distance(a: Color, b: Color): number {
  const other = toOklab(b)
  return Math.hypot(...toOklab(a).map((value, i) => value - (other[i] ?? 0)))
}

/** Black to white is 1, and about 0.02 is just noticeable. */
const MIN_DISTANCE = 0.14

it('measures the distance from black to white as 1', () => {
  expect(distance([0, 0, 0], [255, 255, 255])).toBeCloseTo(1, 3)
})

it.each(themes)('accent, warning and danger are three distinct colors: %s, %s', (scheme, accent) => {
  const tokens = schemes[scheme] ?? {}
  const roles = tokensIn(read('tokens.css'))
  const getRole = (role: string) => parseColor(tokens, /--(\w+)/.exec(roles[role] ?? '')?.[1] ?? '')
  const accentColor = parseColor(tokens, accentTokens[accent] ?? '')
  expect(distance(accentColor, getRole('warn')), 'accent to warning').toBeGreaterThan(MIN_DISTANCE)
  expect(distance(accentColor, getRole('bad')), 'accent to danger').toBeGreaterThan(MIN_DISTANCE)
  expect(distance(getRole('warn'), getRole('bad')), 'warning to danger').toBeGreaterThan(MIN_DISTANCE)
})
