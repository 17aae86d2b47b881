import type { ConnectionTestResponse, ProbeResponse } from '../../../contract/rest.gen.ts'

/** The input and results of all stages. They are kept after an error and when going back. */
export interface ConnectionDraft {
  readonly address: string
  readonly probe: ProbeResponse | null
  /** The user confirmed that the fingerprint matches the node's. */
  readonly compared: boolean
  /** The access level to create a token for: `monitor` or `manage`. */
  readonly access: string
  /** The user's choice, for when the Proxmox VE version could not be detected. */
  readonly majorVersion: number | null
  /** IDs of the chosen optional extras. */
  readonly extras: readonly string[]
  readonly token: string
  readonly test: ConnectionTestResponse | null
  readonly name: string
  readonly key: string
}

export const emptyConnectionDraft: ConnectionDraft = {
  address: '',
  probe: null,
  compared: false,
  access: 'monitor',
  majorVersion: null,
  extras: [],
  token: '',
  test: null,
  name: '',
  key: '',
}

export type UpdateDraft = (change: Partial<ConnectionDraft>) => void

export interface StageProps {
  readonly draft: ConnectionDraft
  readonly change: UpdateDraft
  readonly onNext: () => void
  readonly onBack: (() => void) | null
}

/** Stores a test result. It replaces a suggested name, but not one that the user entered. */
export function applyTestResult(
  draft: ConnectionDraft,
  test: ConnectionTestResponse,
): Partial<ConnectionDraft> {
  if (draft.name !== '' && draft.name !== draft.test?.name) {
    return { test }
  }
  return { test, name: test.name, key: toClusterKey(test.name) }
}

/** A token can see some resources of a type and still lack privileges on others, which `missing` lists. */
export const hasMissingPrivileges = (test: ConnectionTestResponse): boolean =>
  test.missing.length > 0 || !test.canSeeNodes || !test.canSeeGuests || !test.canSeeStorage

/** The token is sent only if the certificate is publicly trusted or the user verified its fingerprint. */
export const isCertificateTrusted = ({ probe, compared }: ConnectionDraft): boolean =>
  probe !== null && (probe.publiclyTrusted || compared)

/** A publicly trusted certificate is not pinned. */
export const toConnectionRequest = ({ address, probe, token }: ConnectionDraft) => ({
  address: probe?.address ?? address.trim(),
  token,
  ...(probe && !probe.publiclyTrusted ? { fingerprint: probe.fingerprint } : {}),
})

// A user name can contain an apostrophe, but a leading one is a quote.
const tokenId = /[^\s:/!="│|'`“‘„][^\s:/!="│|]*@[A-Za-z][\w.-]*![A-Za-z][\w.-]*/
const secret = /[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}/i

const findDistinct = (pattern: string, text: string) => [...new Set(text.match(new RegExp(pattern, 'gi')))]

/**
 * Extracts the token from pasted text, by the rules of the server's `ApiToken`. A secret alone is completed with
 * `knownId`. Other text is returned trimmed.
 */
export function extractToken(pasted: string, knownId?: string | null): string {
  const ids = findDistinct(tokenId.source, pasted)
  const withoutIds = pasted.replace(new RegExp(tokenId.source, 'g'), ' ')
  const secrets = findDistinct(`\\b${secret.source}\\b`, withoutIds)
  const id = ids[0] ?? (/[@!]/.test(pasted) ? null : knownId)
  return id && ids.length <= 1 && secrets.length === 1 ? `${id}=${secrets[0]}` : pasted.trim()
}

const completeToken = new RegExp(`^${tokenId.source}=${secret.source}$`, 'i')

export const isCompleteToken = (token: string): boolean => completeToken.test(token)

/** Derives a URL-safe cluster key from a name. */
export const toClusterKey = (name: string): string =>
  name
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{M}+/gu, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+/, '')
    .slice(0, 32)
    .replace(/-+$/, '')
