/** Built by `scripts/appIcons.ts`. */
declare module 'virtual:app-icons' {
  /** The SVG path of each icon in a 24 × 24 box, by its Simple Icons slug. */
  const paths: Readonly<Record<string, string>>
  export default paths
}
