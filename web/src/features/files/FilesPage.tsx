import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Folder } from 'lucide-react'
import { Panel } from '../../components/layout/Panel.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { filesPath } from '../../lib/routing/paths.ts'
import { SshRequired } from '../actions/ssh/SshRequired.tsx'
import { NodeLayout } from '../nodes/NodeLayout.tsx'
import { SshSettingsLink } from '../ssh/SshSettingsLink.tsx'
import { type FileLocation, getFileInfo } from './api.ts'
import { FileViewer } from './FileViewer.tsx'
import { FolderListing } from './FolderListing.tsx'
import './files.css'

/** Shortcuts only: the server decides which paths are allowed. */
const commonLocations = [
  ['/var/lib/vz/template/iso', 'ISO images'],
  ['/var/lib/vz/dump', 'Backups'],
  ['/var/log', 'Logs'],
  ['/etc', 'Configuration (read-only)'],
  ['/root', 'Home directory of root (only if Jarvis connects as root)'],
  ['/home', 'Home directories'],
  ['/mnt', 'Mount points'],
  ['/srv', 'Service data'],
  ['/opt', 'Optional software'],
  ['/tmp', 'Temporary files'],
] as const

export default function FilesPage({ cluster, params }: PageProps) {
  const { node = '', at: path } = params
  return (
    <NodeLayout cluster={cluster} name={node} tab="files" subtitle={path}>
      {() => (
        <SshRequired cluster={cluster} node={node} reason="Jarvis reads and writes a node's files over SSH.">
          {path === undefined ? (
            <CommonLocations cluster={cluster} node={node} />
          ) : (
            <PathView key={`${cluster}/${node}/${path}`} file={{ cluster, node, path }} />
          )}
        </SshRequired>
      )}
    </NodeLayout>
  )
}

function CommonLocations({ cluster, node }: { readonly cluster: string; readonly node: string }) {
  return (
    <Panel title="Locations">
      <ul className="files-locations">
        {commonLocations.map(([path, description]) => (
          <li key={path}>
            <Link to={filesPath(cluster, node, path)}>
              <Folder size={16} />
              <span className="mono">{path}</span>
              <span className="dim">{description}</span>
            </Link>
          </li>
        ))}
      </ul>
    </Panel>
  )
}

/** Shows a directory or a file, depending on what the node reports for the path. */
function PathView({ file }: { readonly file: FileLocation }) {
  const query = useQuery({
    queryKey: ['fileInfo', file.cluster, file.node, file.path],
    queryFn: () => getFileInfo(file),
    refetchOnWindowFocus: false,
  })
  return (
    <div className="stack">
      <PathBreadcrumb file={file} />
      <QueryBoundary
        errorAction={query.error && <SshSettingsLink error={query.error} />}
        subject={file.path}
        query={query}
        lines={8}
      >
        {(info) =>
          info.kind === 'directory' ? (
            <FolderListing directory={file} />
          ) : (
            <FileViewer file={file} info={info} />
          )
        }
      </QueryBoundary>
    </div>
  )
}

function PathBreadcrumb({ file: { cluster, node, path } }: { readonly file: FileLocation }) {
  const segments = path.split('/').filter(Boolean)
  return (
    <nav className="files-path" aria-label="Path">
      <Link to={filesPath(cluster, node)} activeOptions={{ exact: true }}>
        {node}
      </Link>
      {segments.slice(0, -1).map((segment, index) => {
        const ancestor = `/${segments.slice(0, index + 1).join('/')}`
        return (
          <Link key={ancestor} to={filesPath(cluster, node, ancestor)} activeOptions={{ exact: true }}>
            {segment}
          </Link>
        )
      })}
      <h2>{segments.at(-1) ?? '/'}</h2>
    </nav>
  )
}
