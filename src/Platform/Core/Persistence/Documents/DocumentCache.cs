namespace Jarvis.Platform.Core;

/// <summary>
/// All documents of a kind at one moment, in the order of their creation. A write changes a copy, which replaces this one
/// after the commit, so readers need no lock and never see a part of a transaction.
/// </summary>
/// <param name="documents">The documents by ID. A damaged one is null.</param>
internal sealed class DocumentCache<T>(IEnumerable<KeyValuePair<string, Versioned<T>?>> documents)
    where T : class
{
    private readonly OrderedDictionary<string, Versioned<T>?> _documents = new(documents, StringComparer.Ordinal);
    private IReadOnlyList<T>? _values;

    public IEnumerable<Versioned<T>> Documents => _documents.Values.OfType<Versioned<T>>();

    public IReadOnlyList<T> Values => _values ??= [.. Documents.Select(document => document.Value)];

    public Versioned<T>? Find(string id) => _documents.GetValueOrDefault(id);

    public bool IsDamaged(string id) => _documents.TryGetValue(id, out var document) && document is null;

    public DocumentCache<T> Copy() => new(_documents);

    /// <summary>Saves or, with null, deletes a document. Call it only before the cache is shared.</summary>
    public void Set(string id, Versioned<T>? document)
    {
        _values = null;
        if (document is null)
        {
            _documents.Remove(id);
        }
        else
        {
            _documents[id] = document;
        }
    }
}
