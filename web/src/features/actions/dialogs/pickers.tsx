import type { UseQueryResult } from '@tanstack/react-query'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { NodeView } from '../../../contract/hubs.gen.ts'
import type { MediaOption, ProvisioningChoices, StorageOption } from '../../../contract/rest.gen.ts'
import { compareText } from '../../../lib/compareText.ts'
import { formatBytes } from '../../../lib/format.ts'
import { getUsedMemory } from '../../clusters/resources/nodeMemory.ts'
import { useClusterStore } from '../../clusters/store.ts'
import type { FormModel } from '../form/FormModel.ts'
import { SelectInput } from '../form/inputs.tsx'

function getFreeMemory(node: NodeView): number | null {
  const used = getUsedMemory(node)
  return used === null || node.maxMemory === null ? null : node.maxMemory - used
}

/** The cluster's nodes, by name. */
export function useNodes(cluster: string): readonly NodeView[] {
  const nodes = useClusterStore(({ clusters }) => clusters[cluster]?.nodes)
  return [...(nodes?.values() ?? [])]
    .filter(({ missing }) => !missing)
    .sort((a, b) => compareText(a.name, b.name))
}

const getOnlineNodes = (nodes: readonly NodeView[]) => nodes.filter(({ status }) => status === 'online')

/** The online node with the most free memory. */
export const suggestNode = (nodes: readonly NodeView[]): string =>
  getOnlineNodes(nodes).sort((a, b) => (getFreeMemory(b) ?? 0) - (getFreeMemory(a) ?? 0))[0]?.name ?? ''

export function readNode(form: FormModel, name: string, nodes: readonly NodeView[]): string | undefined {
  const online = getOnlineNodes(nodes).map((node) => node.name)
  return form.required(form.choice(name, online), 'No node is online.')
}

export const describeNode = (node: NodeView): string =>
  node.status === 'online' ? `${formatBytes(getFreeMemory(node))} memory free` : node.status

export function NodeSelect({ name, nodes }: { readonly name: string; readonly nodes: readonly NodeView[] }) {
  const options = nodes.map((node) => ({
    value: node.name,
    label: `${node.name} (${describeNode(node)})`,
    disabled: node.status !== 'online',
  }))
  return <SelectInput name={name} label="Node" options={options} />
}

export const getStorages = (
  options: ProvisioningChoices | undefined,
  content: string,
): readonly StorageOption[] => options?.storages.filter((storage) => storage.content.includes(content)) ?? []

/** Reads the field `storage`. If it is `optional`, an empty value leaves the choice to the server. */
export function readStorage(form: FormModel, storages: readonly StorageOption[], optional = false) {
  const names = storages.filter(({ available }) => available).map(({ name }) => name)
  return form.choice('storage', optional ? ['', ...names] : names) || undefined
}

interface StorageSelectProps {
  readonly name?: string
  readonly label?: string
  readonly storages: readonly StorageOption[]
  /** The label of the empty option, such as "Same as source". */
  readonly defaultLabel?: string
}

export function StorageSelect({
  name: field = 'storage',
  label = 'Storage',
  storages,
  defaultLabel,
}: StorageSelectProps) {
  const options = storages.map(({ name, available, free, shared }) => {
    const space = available ? `${formatBytes(free)} free` : 'unavailable'
    return { value: name, label: `${name} (${space}${shared ? ', shared' : ''})`, disabled: !available }
  })
  return (
    <SelectInput
      name={field}
      label={label}
      placeholder={defaultLabel || options.length > 0 ? undefined : 'No suitable storage'}
      options={defaultLabel ? [{ value: '', label: defaultLabel }, ...options] : options}
    />
  )
}

interface MediaSelectProps {
  readonly name: string
  readonly label: string
  readonly media: readonly MediaOption[]
}

export function MediaSelect({ name, label, media }: MediaSelectProps) {
  return (
    <SelectInput
      name={name}
      label={label}
      placeholder={media.length === 0 ? 'Nothing to select' : undefined}
      options={media.map((file) => ({ value: file.volume, label: `${file.name} (${file.storage})` }))}
    />
  )
}

export function requireOptions(form: FormModel, query: UseQueryResult<ProvisioningChoices>): void {
  form.required(
    query.data,
    query.error ? 'The node’s options are not available.' : 'Loading the node’s options…',
  )
}

const sourceNames: Readonly<Record<string, string>> = { nextVmid: 'the next free ID' }

/** Names the lists that could not be read, so that an empty picker is not mistaken for "none". */
export function OptionsProblems({ query }: { readonly query: UseQueryResult<ProvisioningChoices> }) {
  return (
    <>
      <ErrorMessage error={query.error} />
      {query.data?.unread.map(({ source, reason }) => (
        <p key={source} className="text-warn">
          Cannot read {sourceNames[source] ?? source}: {reason}
        </p>
      ))}
    </>
  )
}
