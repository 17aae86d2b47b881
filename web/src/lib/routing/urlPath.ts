/** Matches a path against a pattern such as `/c/:cluster/:tab?` and returns its parameters, or null. */
export function matchPath(pattern: string, path: string): Readonly<Record<string, string>> | null {
  const patternSegments = pattern.split('/').filter(Boolean)
  const pathSegments = path.split('/').filter(Boolean)
  if (patternSegments.at(-1)?.endsWith('?') && patternSegments.length === pathSegments.length + 1) {
    patternSegments.pop()
  }
  if (patternSegments.length !== pathSegments.length) {
    return null
  }
  const params: Record<string, string> = {}
  for (const [index, segment] of patternSegments.entries()) {
    const value = pathSegments[index] ?? ''
    if (segment.startsWith(':')) {
      params[segment.slice(1).replace('?', '')] = decode(value)
    } else if (segment !== value) {
      return null
    }
  }
  return params
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment)
  } catch {
    return segment
  }
}

export const buildPath = (...segments: (string | number)[]): string =>
  `/${segments.map((segment) => encodeURIComponent(segment)).join('/')}`
