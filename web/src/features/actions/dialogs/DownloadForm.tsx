import { useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { DownloadableTemplate } from '../../../contract/rest.gen.ts'
import { compareText } from '../../../lib/compareText.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { type FormModel, useFormModel } from '../form/FormModel.ts'
import { SelectInput, TextInput } from '../form/inputs.tsx'
import {
  getStorages,
  NodeSelect,
  OptionsProblems,
  readNode,
  readStorage,
  requireOptions,
  StorageSelect,
  suggestNode,
  useNodes,
} from './pickers.tsx'
import type { ProvisioningFormProps } from './props.ts'
import { useDownloadableTemplates, useProvisioningOptions } from './queries.ts'

/** Proxmox's content types. */
type Content = 'vztmpl' | 'iso' | 'import'

const contentTypes = [
  ['vztmpl', 'Container template'],
  ['iso', 'ISO image'],
  ['import', 'Cloud image'],
] as const

const CHECKSUM = /^([\da-f]{32}|[\da-f]{40}|[\da-f]{56}|[\da-f]{64}|[\da-f]{96}|[\da-f]{128})$/i

/** Operating systems come before appliances. */
const sortTemplates = (templates: readonly DownloadableTemplate[]) =>
  [...templates].sort(
    (a, b) =>
      Number(b.section === 'system') - Number(a.section === 'system') || compareText(a.template, b.template),
  )

export const readChecksum = (form: FormModel) =>
  form.matching('checksum', CHECKSUM, 'Enter an MD5, SHA-1 or SHA-2 checksum in hexadecimal.')

const readImageSource = (form: FormModel) => ({
  url: form.required(
    form.matching('url', /^https?:\/\/\S+$/, 'Enter a URL that starts with https:// or http://.'),
    'Enter a URL.',
  ),
  file_name: form.text('file_name'),
  checksum: readChecksum(form),
})

export function DownloadForm({
  cluster,
  onClose,
  ...defaults
}: ProvisioningFormProps & { readonly content?: Content; readonly url?: string | undefined }) {
  const nodes = useNodes(cluster)
  const form = useFormModel({
    content: defaults.content ?? 'vztmpl',
    node: defaults.node ?? suggestNode(nodes),
    storage: defaults.storage ?? '',
    url: defaults.url ?? '',
  })
  const node = readNode(form, 'node', nodes)
  const options = useProvisioningOptions(cluster, node)
  // Opened from a storage's page, the dialog starts with a type that this storage accepts.
  const accepted = options.data?.storages.find(({ name }) => name === defaults.storage)?.content
  const types = contentTypes.filter(([type]) => accepted?.includes(type))
  const offeredTypes = types.length > 0 ? types : contentTypes
  const content = form.choice(
    'content',
    offeredTypes.map(([type]) => type),
  )
  const isTemplate = content === 'vztmpl'
  const catalog = useDownloadableTemplates(cluster, isTemplate ? node : undefined)
  const templates = sortTemplates(catalog.data?.templates ?? [])
  const template = templates.find((row) => row.template === form.raw('template'))
  const storages = getStorages(options.data, content ?? '')
  requireOptions(form, options)
  const storage = form.required(
    readStorage(form, storages),
    'No storage on this node accepts this content type.',
  )
  const target = { node, storage, cluster }
  const request = isTemplate
    ? {
        title: `Download ${template?.template}`,
        tool: 'download_template',
        args: { ...target, template: form.required(template?.template, 'Select a template.') },
      }
    : {
        title: `Download ${content === 'iso' ? 'ISO' : 'cloud'} image to ${storage}`,
        tool: 'download_image',
        args: { ...target, content, ...readImageSource(form) },
      }
  return (
    <ActionForm form={form} request={request} submitLabel="Download" onClose={onClose}>
      <SelectInput name="content" label="Type" options={offeredTypes} />
      {isTemplate ? (
        <>
          <SelectInput
            name="template"
            label="Template"
            placeholder={catalog.isLoading ? 'Loading templates…' : 'Select a template'}
            hint={template?.description}
            options={templates.map((row) => [row.template, row.template] as const)}
          />
          <ErrorMessage error={catalog.error} />
        </>
      ) : (
        <>
          <TextInput name="url" label="URL" inputMode="url" />
          <TextInput name="file_name" label="File name (optional)" placeholder="From the URL" />
          <TextInput name="checksum" label="Checksum (optional)" />
        </>
      )}
      <NodeSelect name="node" nodes={nodes} />
      <OptionsProblems query={options} />
      <StorageSelect storages={storages} />
    </ActionForm>
  )
}

interface DownloadButtonProps {
  readonly cluster: string
  readonly node: string | undefined
  readonly content: Content
  readonly label: string
  readonly url?: string
}

/** Opens the download dialog on top of a create dialog, which keeps its values. */
export function DownloadButton({ label, ...props }: DownloadButtonProps) {
  const [isOpen, setOpen] = useState(false)
  const close = () => setOpen(false)
  return (
    <>
      <button type="button" className="btn btn-small action-inline-button" onClick={() => setOpen(true)}>
        {label}…
      </button>
      {isOpen && (
        <TitledDialog title={label} wide onClose={close}>
          <DownloadForm {...props} onClose={close} />
        </TitledDialog>
      )}
    </>
  )
}
