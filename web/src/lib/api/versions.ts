/** The version of a stored setting. Undefined if a proxy has removed the `ETag`; the last save then wins. */
export type Version = number | undefined

export type Versioned<T> = Omit<T, 'version'> & { readonly version: Version }

/** The version of a setting that has never been saved, or was deleted. */
export const UNSAVED_VERSION = 0

export const toIfMatch = (version: Version): string | undefined =>
  version === undefined ? undefined : `"${version}"`

/** A proxy that compresses a response changes the tag to `W/"17"` or `"17-gzip"`. */
export function readVersion({ headers }: Response): Version {
  const digits = /^(?:W\/)?"(\d+)/.exec(headers.get('etag') ?? '')?.[1]
  return digits === undefined ? undefined : Number(digits)
}
