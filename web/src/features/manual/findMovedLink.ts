/** Returns the current link of a page or section that has moved. A section without an entry keeps its anchor. */
export function findMovedLink(movedTo: Readonly<Record<string, string>>, anchor: string): string | undefined {
  const links = new Map(Object.entries(movedTo))
  const pageLink = links.get('')
  return links.get(anchor) ?? (pageLink && `${pageLink.split('#')[0]}#${anchor}`)
}
