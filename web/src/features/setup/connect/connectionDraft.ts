import type { ConnectionTestResponse, ProbeResponse } from '../../../contract/rest.gen.ts'

/** What has been typed and learned so far; it outlives every refusal and every step back. */
export interface ConnectionDraft {
  readonly address: string
  readonly probe: ProbeResponse | null
  /** The person has compared the fingerprint with the node's own words. */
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

/** What a test found; a name that was only proposed follows it, one that was typed stays. */
export function applyTestResult(draft: ConnectionDraft, test: ConnectionTestResponse): Partial<ConnectionDraft> {
  if (draft.name !== '' && draft.name !== draft.test?.name) {
    return { test }
  }
  return { test, name: test.name, key: toClusterKey(test.name) }
}

/** Seeing some of a kind is not seeing all of it: what is missing is told by name. */
export const hasMissingPrivileges = (test: ConnectionTestResponse): boolean =>
  test.missing.length > 0 || !test.canSeeNodes || !test.canSeeGuests || !test.canSeeStorage

/** No token is sent to a certificate that nobody vouches for, neither the public nor the person. */
export const isCertificateTrusted = ({ probe, compared }: ConnectionDraft): boolean =>
  probe !== null && (probe.publiclyTrusted || compared)

/** A certificate that everybody trusts needs no pin. */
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

const whole = new RegExp(`^${tokenId.source}=${secret.source}$`, 'i')

export const isCompleteToken = (token: string): boolean => whole.test(token)

/** A key for the address bar, made of the name. */
export const toClusterKey = (name: string): string =>
  name
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{M}+/gu, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+/, '')
    .slice(0, 32)
    .replace(/-+$/, '')
