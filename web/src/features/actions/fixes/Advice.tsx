import { Fragment } from 'react'
import { useProxmoxUrl } from '../../clusters/resources/ProxmoxLink.tsx'
import { DATACENTER_PAGES, NODE_PAGES, PROXMOX_PAGE } from '../../clusters/resources/proxmoxPages.ts'
import { useClusterStore } from '../../clusters/store.ts'

interface Props {
  /** Null for advice about a backup server, a UPS or Jarvis itself. */
  readonly cluster: string | null
  /** The node or guest whose node the advice is about. Default: the cluster's first node. */
  readonly target?: string | undefined
  readonly text: string
}

/** Shows text between backticks as code, and links the pages of Proxmox that the text names. */
export function Advice({ cluster, target, text }: Props) {
  return [...text.matchAll(/`([^`]+)`|`?[^`]+/g)].map(({ 0: part, 1: code, index }) => (
    <Fragment key={index}>{code ? <code>{code}</code> : withLinks(part, cluster, target)}</Fragment>
  ))
}

const withLinks = (text: string, cluster: string | null, target: string | undefined) =>
  text
    .split(PROXMOX_PAGE)
    .map((part, index) =>
      index % 2 === 1 && cluster !== null ? (
        <PageLink key={part} cluster={cluster} target={target} page={part} />
      ) : (
        part
      ),
    )

interface PageLinkProps {
  readonly cluster: string
  readonly target: string | undefined
  readonly page: string
}

function PageLink({ cluster, target = '', page }: PageLinkProps) {
  const [kind, id = ''] = target.split('/')
  const node = useClusterStore(({ clusters }) => {
    const state = clusters[cluster]
    const ofTarget = kind === 'guest' ? state?.guests.get(Number(id))?.node : state?.nodes.get(id)?.name
    return ofTarget ?? state?.nodes.keys().next().value
  })
  const nodeTab = NODE_PAGES[page]
  const url = useProxmoxUrl(
    nodeTab && node
      ? { cluster, target: `node/${node}`, tab: nodeTab }
      : { cluster, tab: DATACENTER_PAGES[page] ?? '' },
  )
  return url === null ? (
    page
  ) : (
    <a className="link" href={url} target="_blank" rel="noreferrer">
      {page}
    </a>
  )
}
