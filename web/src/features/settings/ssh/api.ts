import type { SshHostView } from '../../../contract/rest.gen.ts'
import { buildPath } from '../../../lib/urlPath.ts'
import { request } from '../../../lib/request.ts'

/** A host that does not answer is given up after ten seconds, twice. */
const PATIENCE = 40_000

const at = ({ cluster, node }: SshHostView, verb: string) => buildPath('api', 'ssh', 'hosts', cluster, node, verb)

export const getSshHosts = (): Promise<readonly SshHostView[]> => request('/api/ssh/hosts')

export const testSshHost = (host: SshHostView): Promise<SshHostView> =>
  request(at(host, 'test'), { method: 'POST', timeoutMs: PATIENCE })

export const acceptHostKey = (host: SshHostView, fingerprint: string): Promise<SshHostView> =>
  request(at(host, 'accept'), { method: 'POST', body: { fingerprint }, timeoutMs: PATIENCE })
