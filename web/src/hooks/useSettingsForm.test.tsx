import { useQuery } from '@tanstack/react-query'
import { act, fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { conflictResponse, mockFetch, type RecordedRequest } from '../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../tests/support/render.tsx'
import { Field } from '../components/forms/Field.tsx'
import { Form } from '../components/forms/Form.tsx'
import { RemoveDialog } from '../components/overlays/RemoveDialog.tsx'
import type { SpeechServerRequest } from '../contract/rest.gen.ts'
import { refetchQuery } from '../lib/api/queryClient.ts'
import { api } from '../lib/api/request.ts'
import { useSettingsForm } from './useSettingsForm.ts'

// Any versioned route serves. The mock decides what it returns.
const PATH = '/api/voice/servers/speech-to-text'
const GET = 'GET /api/web-search'
const PUT = `PUT ${PATH}`

interface Server {
  readonly address: string
  readonly model: string
  readonly version: number | undefined
}

const query = {
  queryKey: ['server'],
  queryFn: async () => (await api.getVersioned('/api/web-search')) as unknown as Server,
}

function ServerForm({ stored, isListItem }: { readonly stored: Server; readonly isListItem: boolean }) {
  const form = useSettingsForm({
    stored,
    toValues: ({ address, model }) => ({ address, model, key: '' }),
    save: async (values, { version }) =>
      (await api.putVersioned(PATH, { body: values as SpeechServerRequest, version })) as unknown as Server,
    reload: async (currentVersion) => (isListItem && currentVersion === 0 ? undefined : refetchQuery(query)),
    keep: ({ key, address }) => (key ? { address } : {}),
    labels: { model: 'Model name' },
  })
  return (
    <Form submitLabel="Save" busy={form.isSaving} error={form.error} onSubmit={() => form.submit()}>
      {(['address', 'model', 'key'] as const).map((name) => (
        <Field
          key={name}
          label={name}
          value={form.values[name]}
          onChange={(event) => form.update({ [name]: event.target.value })}
        />
      ))}
      {form.isSaved && <p>Saved</p>}
    </Form>
  )
}

function Page({ isListItem }: { readonly isListItem: boolean }) {
  const { data } = useQuery(query)
  return (
    data && (
      <>
        <p>Version {data.version}</p>
        <ServerForm stored={data} isListItem={isListItem} />
      </>
    )
  )
}

const reply = (version: number, address: string, model: string) => ({
  status: 200,
  body: { address, model },
  etag: `"${version}"`,
})
const type = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
const read = (label: string) => screen.getByLabelText<HTMLInputElement>(label).value
const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }))
const listSaves = (requests: readonly RecordedRequest[]) =>
  requests.filter(({ method }) => method !== 'GET').map(({ ifMatch, body }) => [ifMatch, body])

async function open(replies: Parameters<typeof mockFetch>[0], isListItem = false) {
  const requests = mockFetch(replies)
  renderWithProviders(<Page isListItem={isListItem} />)
  await screen.findByLabelText('address')
  return requests
}

async function refetch(version: number) {
  await act(() => refetchQuery(query))
  await screen.findByText(`Version ${version}`)
}

afterEach(() => {
  vi.unstubAllGlobals()
})

it('follows a refetch until the first edit, and then keeps the input and its version', async () => {
  const requests = await open({
    [GET]: [reply(1, 'a', 'tiny'), reply(2, 'b', 'tiny'), reply(3, 'c', 'base')],
    [PUT]: reply(4, 'c', 'large'),
  })
  await refetch(2)
  expect(read('address')).toBe('b')
  type('model', 'large')
  await refetch(3)
  expect([read('address'), read('model')]).toEqual(['b', 'large'])
  await press('Save')
  await screen.findByText('Saved')
  expect(listSaves(requests)).toEqual([['"2"', { address: 'b', model: 'large', key: '' }]])
})

it('continues from the merged response, and keeps what was typed during the save', async () => {
  const requests = await open({
    [GET]: reply(1, 'a', 'tiny'),
    [PUT]: [reply(5, 'merged', 'base'), reply(6, 'merged', 'large')],
  })
  type('model', 'base')
  type('key', 'secret')
  fireEvent.click(screen.getByRole('button', { name: 'Save' }))
  type('model', 'large')
  await vi.waitFor(() => expect(read('address')).toBe('merged'))
  expect([read('model'), read('key')]).toEqual(['large', ''])
  await vi.waitFor(() =>
    expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Save' }).disabled).toBe(false),
  )
  await press('Save')
  await screen.findByText('Saved')
  expect(listSaves(requests)[1]).toEqual(['"5"', { address: 'merged', model: 'large', key: '' }])
})

it('keeps the input after a conflict, and overwrites only the edited fields on request', async () => {
  const requests = await open({
    [GET]: [reply(1, 'a', 'tiny'), reply(7, 'theirs', 'base')],
    [PUT]: [conflictResponse(7, 'model'), conflictResponse(7, 'model'), reply(8, 'theirs', 'larger')],
  })
  type('model', 'large')
  await press('Save')
  await screen.findByText('Not saved, because “Model name” was changed elsewhere.')
  expect(read('model')).toBe('large')
  expect(screen.getByText('Details').closest('details')?.textContent).toContain('AddresstheirsModel namebase')

  await press('Save')
  await vi.waitFor(() => expect(listSaves(requests)).toHaveLength(2))
  await screen.findByRole('button', { name: 'Save anyway' })
  type('model', 'larger')
  await press('Save anyway')
  await screen.findByText('Saved')
  expect(listSaves(requests)).toEqual([
    ['"1"', { address: 'a', model: 'large', key: '' }],
    ['"1"', { address: 'a', model: 'large', key: '' }],
    ['"7"', { address: 'theirs', model: 'larger', key: '' }],
  ])
  expect(screen.queryByRole('alert')).toBeNull()
})

it('does not overwrite a change that was made after the conflict was shown', async () => {
  const requests = await open({
    [GET]: [reply(1, 'a', 'tiny'), reply(2, 'a', 'base'), reply(3, 'a', 'small')],
    [PUT]: [conflictResponse(2, 'model'), conflictResponse(3, 'model')],
  })
  type('model', 'large')
  await press('Save')
  await screen.findByText('base')
  await refetch(3)
  await press('Save anyway')
  await screen.findByText('small')
  expect(listSaves(requests).map(([ifMatch]) => ifMatch)).toEqual(['"1"', '"2"'])
  expect(read('model')).toBe('large')
})

it('never sends an entered secret to an address that was saved elsewhere', async () => {
  const requests = await open({
    [GET]: [reply(1, 'mine', 'tiny'), reply(2, 'theirs', 'tiny')],
    [PUT]: [conflictResponse(2, 'key'), reply(3, 'mine', 'tiny')],
  })
  type('key', 'secret')
  await press('Save')
  await press('Save anyway')
  await screen.findByText('Saved')
  expect(listSaves(requests)[1]).toEqual(['"2"', { address: 'mine', model: 'tiny', key: 'secret' }])
})

it('saves the whole form again if the setting was deleted', async () => {
  const requests = await open({
    [GET]: [reply(1, 'a', 'tiny'), reply(0, '', '')],
    [PUT]: [conflictResponse(0), reply(2, 'a', 'base')],
  })
  type('model', 'base')
  await press('Save')
  await screen.findByText('Not saved, because this item was deleted elsewhere.')
  await press('Save anyway')
  await screen.findByText('Saved')
  expect(listSaves(requests)[1]).toEqual(['"0"', { address: 'a', model: 'base', key: '' }])
})

it('offers no overwrite for a deleted item of a list', async () => {
  await open({ [GET]: reply(1, 'a', 'tiny'), [PUT]: conflictResponse(0) }, true)
  type('model', 'base')
  await press('Save')
  await screen.findByText('Not saved, because this item was deleted elsewhere.')
  expect(screen.queryByRole('button', { name: 'Save anyway' })).toBeNull()
  expect(read('model')).toBe('base')
})

it('shows the message of the server if the other change cannot be loaded', async () => {
  await open({ [GET]: [reply(1, 'a', 'tiny'), { status: 503 }], [PUT]: conflictResponse(2, 'model') })
  type('model', 'base')
  await press('Save')
  expect((await screen.findByRole('alert')).textContent).toBe('Nothing was saved.')
  expect(read('model')).toBe('base')
})

it.each([
  ['W/"17"', '"17"'],
  ['"17-gzip"', '"17"'],
  [undefined, undefined],
])('sends the ETag %s of a proxy as %s', async (etag, ifMatch) => {
  const requests = await open({ [GET]: { ...reply(0, 'a', 'tiny'), etag }, [PUT]: reply(18, 'a', 'tiny') })
  await press('Save')
  await screen.findByText('Saved')
  expect(listSaves(requests)[0]?.[0]).toBe(ifMatch)
})

it('asks again before it removes something that has changed since the dialog opened', async () => {
  const requests = mockFetch({
    [`DELETE ${PATH}`]: [conflictResponse(9, 'address', 'model'), { status: 204 }],
  })
  const onDone = vi.fn()
  const createDialog = (version: number) => (
    <RemoveDialog
      title="Remove?"
      confirmLabel="Remove"
      version={version}
      remove={(loaded) => api.delete(PATH, { version: loaded })}
      onDone={onDone}
      onClose={() => {}}
    >
      Text
    </RemoveDialog>
  )
  renderWithProviders(createDialog(4)).rerender(createDialog(9))
  await press('Remove')
  await screen.findByText('Not removed, because “Address” and 1 more were changed elsewhere.')
  await press('Remove anyway')
  await vi.waitFor(() => expect(onDone).toHaveBeenCalledOnce())
  expect(requests.map(({ ifMatch }) => ifMatch)).toEqual(['"4"', '"9"'])
})
