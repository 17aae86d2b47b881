/** A guest is in scope if it matches an entry of every list that is not empty. */
export interface AccessScope {
  readonly clusters: readonly string[]
  readonly nodes: readonly string[]
  readonly pools: readonly string[]
  readonly tags: readonly string[]
}

/** The `scope` field of users, API keys and sessions. */
export interface HasScope {
  readonly scope?: AccessScope | null
}
