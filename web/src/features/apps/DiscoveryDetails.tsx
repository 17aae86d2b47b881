import { CommandSnippet } from '../../components/CommandSnippet.tsx'
import { Details } from '../../components/layout/Details.tsx'
import type { AppDiscoveryStatus } from '../../contract/rest.gen.ts'

/** What discovery runs in the guests, and who can see the result. */
export const DiscoveryDetails = ({ status }: { readonly status: AppDiscoveryStatus }) => (
  <Details title="Show the script">
    <p>{status.statement}</p>
    <CommandSnippet commands={[status.command]} />
  </Details>
)
