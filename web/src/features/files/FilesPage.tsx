import { getFileInfo, type FileLocation } from './api.ts'
import type { PageProps } from '../../lib/pageDefinition.ts'
import { useAnswer } from '../../hooks/useAnswer.ts'
import { buildPath } from '../../lib/urlPath.ts'
import { filesPath } from '../../lib/paths.ts'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { NodeLayout } from '../nodes/NodeLayout.tsx'
import { useCluster } from '../clusters/store.ts'
import { useHasRole } from '../auth/store.ts'
import { QueryBoundary } from '../../components/QueryBoundary.tsx'
import { FileViewer } from './FileViewer.tsx'
import { FolderListing } from './FolderListing.tsx'
import './files.css'

/** Where one mostly begins; what else may be read the server says. */
const starts = [
  ['/var/lib/vz/template/iso', 'images to install from'],
  ['/var/lib/vz/dump', 'backups'],
  ['/var/log', 'logs'],
  ['/etc', 'settings, to read alone'],
  ['/root', 'the home of root'],
  ['/home', 'other homes'],
  ['/mnt', 'what is mounted'],
  ['/srv', 'what is served'],
  ['/opt', 'programs of your own'],
  ['/tmp', 'gone after a restart'],
] as const

export default function FilesPage({ cluster, params }: PageProps) {
  const { node: name = '', at } = params
  const home = useCluster((whole) => whole.header.name)
  useDocumentTitle(at ?? 'Files', name, home)
  return (
    <NodeLayout cluster={cluster} name={name} tab="Files">
      {() =>
        at === undefined ? (
          <Starts cluster={cluster} node={name} />
        ) : (
          <At key={at} spot={{ cluster, node: name, path: at }} />
        )
      }
    </NodeLayout>
  )
}

const Starts = ({ cluster, node }: { cluster: string; node: string }) => (
  <section className="panel detail-facts" aria-labelledby="files-title">
    <h2 id="files-title">Files of {node}</h2>
    <ul className="files-starts">
      {starts.map(([at, what]) => (
        <li key={at}>
          <a href={filesPath(cluster, node, at)}>
            <span className="mono">{at}</span>
            <span className="dim">{what}</span>
          </a>
        </li>
      ))}
    </ul>
  </section>
)

/** A folder or a file, which only the node can tell. */
function At({ spot }: { spot: FileLocation }) {
  const asked = useAnswer(`file ${spot.cluster} ${spot.node} ${spot.path}`, () => getFileInfo(spot))
  const sets = useHasRole('admin')
  return (
    <section className="panel detail-facts" aria-labelledby="files-title">
      <Way spot={spot} />
      <QueryBoundary subject={spot.path} query={asked} lines={8}>
        {(facts) =>
          facts.kind === 'directory' ? <FolderListing spot={spot} /> : <FileViewer spot={spot} facts={facts} />
        }
      </QueryBoundary>
      {asked.value === null && asked.refusal && sets && /SSH/.test(asked.refusal.words) && (
        <p>
          <a className="detail-link" href={buildPath('settings', 'ssh')}>
            Set up SSH
          </a>
        </p>
      )}
    </section>
  )
}

/** The folders above it; a part of the way may be out of bounds, and then says so. */
function Way({ spot: { cluster, node, path: at } }: { spot: FileLocation }) {
  const parts = at.split('/').filter(Boolean)
  return (
    <nav className="files-way" aria-label="The way here">
      <a href={filesPath(cluster, node)}>{node}</a>
      {parts.slice(0, -1).map((part, index) => {
        const above = `/${parts.slice(0, index + 1).join('/')}`
        return (
          <a key={above} href={filesPath(cluster, node, above)}>
            {part}
          </a>
        )
      })}
      <h2 id="files-title">{parts.at(-1)}</h2>
    </nav>
  )
}
