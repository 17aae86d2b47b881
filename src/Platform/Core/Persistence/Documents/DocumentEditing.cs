using System.Text.Json;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// Saves what users enter. Each method takes the version that the form has loaded, or null to work on the current one. An
/// edit is applied to that version, and then merged with the changes that others have made since.
/// </summary>
internal static class DocumentEditing
{
    /// <summary>Edits the document or the kind's default. The edit runs once, under the write lock, and can refuse.</summary>
    public static Task<Result<Versioned<T>, ApiError>> EditAsync<T>(
        this Documents<T> documents,
        string id,
        long? version,
        Func<T, Result<T, ApiError>> edit,
        CancellationToken cancellationToken
    )
        where T : class =>
        documents.Db.WriteAsync(
            connection => Save(documents, connection, documents.Merge(connection, id, version, edit)),
            cancellationToken
        );

    /// <summary>Saves a form that has the whole document, and creates the document if necessary.</summary>
    public static Task<Result<Versioned<T>, ApiError>> PutAsync<T>(
        this Documents<T> documents,
        T value,
        long? version,
        CancellationToken cancellationToken
    )
        where T : class =>
        documents.Db.WriteAsync(
            connection => Save(documents, connection, documents.Merge(connection, value, version)),
            cancellationToken
        );

    /// <summary>Returns what <see cref="EditAsync"/> would save, with the current version. Writes nothing.</summary>
    public static Result<Versioned<T>, ApiError> Merge<T>(
        this Documents<T> documents,
        SqliteConnection connection,
        string id,
        long? version,
        Func<T, Result<T, ApiError>> edit
    )
        where T : class =>
        MergeEdit(documents, connection, id, version, loaded =>
            loaded is null ? ApiError.NotFound("NOT_FOUND", $"'{id}' was not found.") : edit(loaded)
        );

    /// <summary>Returns what <see cref="PutAsync"/> would save, with the current version. Writes nothing.</summary>
    public static Result<Versioned<T>, ApiError> Merge<T>(
        this Documents<T> documents,
        SqliteConnection connection,
        T value,
        long? version
    )
        where T : class => MergeEdit(documents, connection, documents.Kind.GetId(value), version, _ => value);

    /// <summary>Refuses any other than the current version, for a request that cannot be merged, such as a deletion.</summary>
    public static ApiError? CheckVersion<T>(
        this Documents<T> documents,
        SqliteConnection connection,
        string id,
        long? version
    )
        where T : class
    {
        var stored = FindIntact(documents, DocumentRows.Find(connection, documents.Kind.Name, id));
        if (version is null || version == (stored?.Version ?? 0))
        {
            return null;
        }

        if (stored is null)
        {
            return EditConflict.Deleted;
        }

        var loaded = FindEarlier(documents, connection, id, version.Value);
        return EditConflict.Changed(loaded is null ? [] : Compare(documents, loaded, stored.Value), stored.Version);
    }

    private static Result<Versioned<T>, ApiError> MergeEdit<T>(
        Documents<T> documents,
        SqliteConnection connection,
        string id,
        long? version,
        Func<T?, Result<T, ApiError>> edit
    )
        where T : class
    {
        var row = DocumentRows.Find(connection, documents.Kind.Name, id);
        var stored = FindIntact(documents, row);
        var currentVersion = stored?.Version ?? 0;
        var isStale = version is not null && version != currentVersion;
        if (isStale && stored is null)
        {
            return EditConflict.Deleted;
        }

        var current = stored?.Value ?? documents.FindDefault(id);
        var loaded = isStale ? FindEarlier(documents, connection, id, version!.Value) : current;
        var edited = edit(loaded ?? current);
        if (edited.Failed)
        {
            return edited.Error;
        }

        documents.RequireId(edited.Value, id);
        if (Validate(documents, edited.Value, row) is { } error)
        {
            return error;
        }

        if (!isStale || documents.AreEqual(edited.Value, current!))
        {
            return new Versioned<T>(edited.Value, currentVersion);
        }

        if (loaded is null)
        {
            return EditConflict.Changed(Compare(documents, current!, edited.Value), currentVersion);
        }

        var (json, conflicts) = JsonMerge.Merge(
            documents.ToJson(loaded),
            documents.ToJson(edited.Value),
            documents.ToJson(current!)
        );
        if (conflicts.Count > 0)
        {
            return EditConflict.Changed(conflicts, currentVersion);
        }

        // Two changes that are each valid can be invalid together.
        var merged = documents.TryParse(json);
        return
            merged is null
            || Validate(documents, merged, row) is not null
            || (
                DiffersInLinkedFields(documents, merged, edited.Value)
                && DiffersInLinkedFields(documents, merged, current!)
            )
            ? EditConflict.Changed(Compare(documents, loaded, current!), currentVersion)
            : new Versioned<T>(merged, currentVersion);
    }

    private static Result<Versioned<T>, ApiError> Save<T>(
        Documents<T> documents,
        SqliteConnection connection,
        Result<Versioned<T>, ApiError> merged
    )
        where T : class => merged.Failed ? merged : documents.Save(connection, merged.Value.Value);

    // A damaged document counts as missing, so that a user can repair it by saving the form.
    private static Versioned<T>? FindIntact<T>(Documents<T> documents, DocumentRow? row)
        where T : class => row is null ? null : documents.TryParse(row);

    private static T? FindEarlier<T>(Documents<T> documents, SqliteConnection connection, string id, long version)
        where T : class
    {
        if (version == 0)
        {
            return documents.FindDefault(id);
        }

        var row = DocumentRows.FindEarlier(connection, documents.Kind.Name, id, version);
        return row is null ? null : documents.TryParse(row.Json);
    }

    private static ApiError? Validate<T>(Documents<T> documents, T value, DocumentRow? stored)
        where T : class
    {
        if (documents.Kind.Validate?.Invoke(value) is { } error)
        {
            return error;
        }

        return DocumentTable<T>.IsTooLarge(JsonSerializer.Serialize(value, documents.Kind.Json), stored)
            ? new(
                StatusCodes.Status413PayloadTooLarge,
                "TOO_LARGE",
                "These settings are too large. Remove some entries."
            )
            : null;
    }

    private static bool DiffersInLinkedFields<T>(Documents<T> documents, T first, T second)
        where T : class =>
        Compare(documents, first, second)
            .Select(path => $"{path.Replace('[', '.')}.")
            .Any(path =>
                documents.Kind.LinkedFields.Any(linked => path.StartsWith($"{linked}.", StringComparison.Ordinal))
            );

    private static List<string> Compare<T>(Documents<T> documents, T first, T second)
        where T : class => JsonMerge.Compare(documents.ToJson(first), documents.ToJson(second));
}
