/** Replaces the item that has the name of `previous`. If there is none, the new item is added at the end. */
export function replaceNamed<T extends { readonly name: string }>(
  items: readonly T[],
  previous: T | null,
  item: T,
): readonly T[] {
  const index = items.findIndex(({ name }) => name === previous?.name)
  return index < 0 ? [...items, item] : items.with(index, item)
}
