export interface PageProps {
  /** The cluster's key. Empty for "All clusters" and on pages that belong to no cluster. */
  readonly cluster: string
  readonly params: Readonly<Record<string, string>>
}
