using System.Text;
using System.Text.Json;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// Reads and writes the documents of one kind on a connection, as part of the caller's transaction. Commands create one
/// for <see cref="OfflineAppDb"/>; the server uses <see cref="Documents{T}"/>.
/// </summary>
/// <remarks>
/// A list leaves out a damaged document, and a read by its ID throws <see cref="DocumentException"/>, so that it is never
/// taken for a default. It can still be replaced or deleted.
/// </remarks>
internal class DocumentTable<T>(DocumentKind<T> kind)
    where T : class
{
    public DocumentKind<T> Kind => kind;

    public T? Find(SqliteConnection connection, string id = "") => FindVersioned(connection, id)?.Value;

    public Versioned<T>? FindVersioned(SqliteConnection connection, string id = "") =>
        DocumentRows.Find(connection, kind.Name, id) is { } row ? TryParse(row) ?? throw CreateDamageError(id) : null;

    /// <summary>Returns the document, or the kind's default.</summary>
    public T Get(SqliteConnection connection, string id = "") => Find(connection, id) ?? GetDefault(id).Value;

    /// <summary>Returns the documents in the order of their creation.</summary>
    public List<T> List(SqliteConnection connection, DocumentFilter? filter = null) =>
        ListVersioned(connection, filter).ConvertAll(document => document.Value);

    /// <inheritdoc cref="List"/>
    public List<Versioned<T>> ListVersioned(SqliteConnection connection, DocumentFilter? filter = null) =>
        [
            .. DocumentRows
                .List(connection, kind.Name, filter ?? DocumentFilter.All)
                .Select(TryParse)
                .OfType<Versioned<T>>(),
        ];

    /// <summary>Returns the IDs without reading the documents, so it includes the damaged ones.</summary>
    public List<string> ListIds(SqliteConnection connection, DocumentFilter? filter = null) =>
        DocumentRows.ListIds(connection, kind.Name, filter ?? DocumentFilter.All);

    /// <summary>Creates or replaces a document, without validation. An unchanged document keeps its version.</summary>
    /// <param name="connection">The connection of a write.</param>
    /// <param name="value">The new value.</param>
    /// <param name="forceNewVersion">Set if something outside the document has changed, such as its secret.</param>
    public Versioned<T> Save(SqliteConnection connection, T value, bool forceNewVersion = false)
    {
        var id = kind.GetId(value);
        var stored = DocumentRows.Find(connection, kind.Name, id);
        if (!forceNewVersion && stored is not null && TryParse(stored) is { } current && AreEqual(current.Value, value))
        {
            return current;
        }

        var json = JsonSerializer.Serialize(value, kind.Json);
        if (IsTooLarge(json, stored))
        {
            throw new DocumentException(
                $"The document '{kind.Name}/{id}' is larger than {DocumentRows.MaxBytes} bytes."
            );
        }

        // The result is what a restart would read.
        var saved = new Versioned<T>(
            JsonSerializer.Deserialize(json, kind.Json)!,
            DocumentRows.NextVersion(connection)
        );
        if (kind.IsEditable && stored is not null)
        {
            DocumentRows.SaveEarlier(connection, kind.Name, stored);
        }

        var links = GetLinks(value);
        DocumentRows.Save(connection, kind.Name, new(id, saved.Version, json), links);
        OnWritten(connection, id, saved);
        ApplyRetention(connection, new(links.Cluster));
        return saved;
    }

    /// <summary>
    /// Changes the document or the kind's default, without validation. Returns the result, or null if there is neither.
    /// </summary>
    public T? Update(SqliteConnection connection, string id, Func<T, T> change)
    {
        if ((Find(connection, id) ?? FindDefault(id)) is not { } current)
        {
            return null;
        }

        var changed = change(current);
        RequireId(changed, id);
        return AreEqual(current, changed) ? current : Save(connection, changed).Value;
    }

    /// <summary>Changes each selected document, without validation.</summary>
    public void UpdateAll(SqliteConnection connection, Func<T, T> change, DocumentFilter? filter = null)
    {
        foreach (var current in List(connection, filter))
        {
            var changed = change(current);
            RequireId(changed, kind.GetId(current));
            if (!AreEqual(current, changed))
            {
                Save(connection, changed);
            }
        }
    }

    /// <summary>Returns whether the document existed.</summary>
    public bool Delete(SqliteConnection connection, string id = "")
    {
        var existed = DocumentRows.Delete(connection, kind.Name, id);
        if (existed)
        {
            OnWritten(connection, id, null);
        }

        return existed;
    }

    public void DeleteAll(SqliteConnection connection, DocumentFilter filter)
    {
        foreach (var id in ListIds(connection, filter))
        {
            Delete(connection, id);
        }
    }

    /// <summary>Returns a number that this kind has never had, for numeric IDs.</summary>
    public long NextId(SqliteConnection connection) => DocumentRows.Increment(connection, kind.Name);

    /// <summary>Whether two values are stored alike. The equality of records does not compare the items of lists.</summary>
    public bool AreEqual(T first, T second) =>
        ReferenceEquals(first, second) || JsonElement.DeepEquals(ToJson(first), ToJson(second));

    /// <summary>A larger document of an earlier release can still be saved, as long as it does not grow.</summary>
    internal static bool IsTooLarge(string json, DocumentRow? stored) =>
        Encoding.UTF8.GetByteCount(json) > DocumentRows.MaxBytes && json.Length > (stored?.Json.Length ?? 0);

    internal JsonElement ToJson(T value) => JsonSerializer.SerializeToElement(value, kind.Json);

    internal T? FindDefault(string id) => kind.Default?.Invoke(id);

    internal DocumentFilter GetLinks(T value) =>
        new(kind.Cluster?.Invoke(value), kind.Vmid?.Invoke(value), kind.Owner?.Invoke(value));

    /// <summary>Returns null if the document is damaged.</summary>
    internal Versioned<T>? TryParse(DocumentRow row)
    {
        if (TryParse(row.Json) is { } value)
        {
            return new(value, row.Version);
        }

        OnDamaged(row.Id);
        return null;
    }

    /// <summary>Returns null if the text is not a value of this kind.</summary>
    internal T? TryParse(string json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, kind.Json);
        }
        catch (Exception e) when (e is JsonException or NotSupportedException or FormatException or ArgumentException)
        {
            return null;
        }
    }

    internal void RequireId(T value, string id)
    {
        if (kind.GetId(value) != id)
        {
            throw new InvalidOperationException(
                $"The ID of '{kind.Name}/{id}' cannot change. Delete it and save another."
            );
        }
    }

    protected Versioned<T> GetDefault(string id) =>
        new(FindDefault(id) ?? throw new InvalidOperationException($"The kind '{kind.Name}' has no default."), 0);

    protected DocumentException CreateDamageError(string id) =>
        new($"The document '{kind.Name}/{id}' in {AppDb.Name} is damaged. Save it again, or restore a backup.");

    /// <summary>Called inside the transaction. The document is null if it was deleted.</summary>
    protected virtual void OnWritten(SqliteConnection connection, string id, Versioned<T>? document) { }

    protected virtual void OnDamaged(string id) { }

    /// <summary>Like <see cref="List"/>, in a transaction that has written a document of this kind.</summary>
    protected virtual List<T> ListAfterWrite(SqliteConnection connection, DocumentFilter filter) =>
        List(connection, filter);

    private void ApplyRetention(SqliteConnection connection, DocumentFilter cluster)
    {
        if (kind.Retention is not { } retention || ListIds(connection, cluster).Count <= retention.MaxPerCluster)
        {
            return;
        }

        var expired = ListAfterWrite(connection, cluster)
            .Where(value => retention.IsOpen?.Invoke(value) is not true)
            .OrderBy(retention.GetTime)
            .SkipLast(retention.MaxPerCluster);
        foreach (var value in expired)
        {
            Delete(connection, kind.GetId(value));
        }
    }
}
