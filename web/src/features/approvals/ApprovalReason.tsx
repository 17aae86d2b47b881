import type { ApprovalView } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'

/** Why the request needs approval. That it does is evident here, so those words are left out. */
export function ApprovalReason({ approval }: { readonly approval: ApprovalView }) {
  return approval.bareReason !== '' && <p>{capitalize(approval.bareReason)}</p>
}
