using System.Data.Common;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Connections;

/// <summary>The connections of any kind.</summary>
internal interface IConnectionStore
{
    /// <summary>The name of the document kind.</summary>
    string Name { get; }

    /// <inheritdoc cref="ConnectionKind{T}.Page"/>
    string Page { get; }

    /// <summary>Returns the labels of the secrets that cannot be decrypted.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    IEnumerable<string> ListLostSecrets();
}

/// <summary>
/// Stores and caches the connections of one kind. Settings and secrets are read from one snapshot and written in one
/// transaction, so a secret is never paired with another address. The methods throw <see cref="DbException"/> if the
/// database is unavailable. Users' changes go through <see cref="ConnectionEditor{TRequest, T, TTest}"/>.
/// </summary>
internal sealed class ConnectionStore<T>(ConnectionKind<T> kind, Documents<T> documents, SecretProtector protector)
    : IConnectionStore
    where T : class
{
    private volatile CachedConnections? _cache;

    public ConnectionKind<T> Kind => kind;

    /// <summary>For reading only the settings. A write here must not change where a secret is sent.</summary>
    public Documents<T> Documents => documents;

    public string Name => kind.Document.Name;

    public string Page => kind.Page;

    /// <summary>Returns the connections in the order of their creation, without those whose settings are damaged.</summary>
    public IReadOnlyList<Connection<T>> List()
    {
        var source = documents.ListCached();
        if (_cache is { } cache && ReferenceEquals(cache.Source, source))
        {
            return cache.Connections;
        }

        var connections = documents.Db.Read(List);
        _cache = source is null ? null : new(source, connections);
        return connections;
    }

    /// <summary>Reads the database instead of the cache. Commands can pass the connection of <c>OfflineAppDb</c>.</summary>
    public List<Connection<T>> List(SqliteConnection database)
    {
        database.Run("SAVEPOINT connections");
        try
        {
            var secrets = SecretRows.List(database, Name).ToLookup(row => row.Id, StringComparer.Ordinal);
            return documents
                .ListVersioned(database)
                .ConvertAll(document => Decrypt(document, secrets[kind.Document.GetId(document.Value)]));
        }
        finally
        {
            database.Run("RELEASE connections");
        }
    }

    /// <summary>Returns null if the connection is not set up, and throws if its settings are damaged.</summary>
    public Connection<T>? Find(string id = "")
    {
        var connection = FindIntact(id);
        if (connection is null && documents.Damaged.Any())
        {
            _ = documents.Db.Read(database => documents.Find(database, id));
        }

        return connection;
    }

    /// <summary>Like <see cref="Find"/>, but damaged settings count as missing, so that a user can replace them.</summary>
    public Connection<T>? FindIntact(string id = "") =>
        List().FirstOrDefault(connection => kind.Document.GetId(connection.Settings) == id);

    public IEnumerable<string> ListLostSecrets() =>
        from connection in List()
        from field in kind.Secrets(connection.Settings)
        where connection.HasSecret(field.Name) && connection.FindSecret(field.Name) is null
        select field.Label;

    /// <summary>
    /// Returns the connection that results from a form, to test or to save, or the reason why a secret must be entered
    /// again. A stored secret is kept only for the destination for which it was entered. Otherwise a user who can change
    /// an address could have the secret sent to their own server.
    /// </summary>
    /// <param name="settings">The settings to use.</param>
    /// <param name="getEntered">Returns a secret by its name. Null keeps the stored one, and an empty text removes it.</param>
    public Result<Connection<T>, string> Resolve(T settings, Func<string, string?> getEntered)
    {
        var stored = FindIntact(kind.Document.GetId(settings));
        Dictionary<string, ConnectionSecret> secrets = [];
        foreach (var field in kind.Secrets(settings))
        {
            var entered = getEntered(field.Name);
            if (entered is { Length: > 0 })
            {
                secrets[field.Name] = new(entered, 0);
            }
            else if (entered is null && stored?.Secrets.GetValueOrDefault(field.Name) is { } secret)
            {
                if (kind.FindField(stored.Settings, field.Name)?.Destination != field.Destination)
                {
                    return $"Enter {field.Label} again, because the stored one belongs to another address.";
                }

                if (secret.Value is null)
                {
                    return $"Enter {field.Label} again, because the stored one cannot be decrypted.";
                }

                secrets[field.Name] = secret;
            }
        }

        return new Connection<T>(settings, stored?.Version ?? 0, secrets);
    }

    /// <summary>Replaces a connection and all of its secrets, without any check. Call it inside a write.</summary>
    /// <exception cref="SecretUnavailableException">The encryption key is unavailable.</exception>
    public Connection<T> Save(SqliteConnection database, T settings, IReadOnlyDictionary<string, string> secrets)
    {
        var id = kind.Document.GetId(settings);
        var stored = ListRows(database, id);
        var removed = stored.FindAll(row => !secrets.ContainsKey(row.Name));
        var changed = secrets
            .Where(secret => !stored.Exists(row => row.Name == secret.Key && TryDecrypt(row) == secret.Value))
            .ToList();
        var document = documents.Save(database, settings, forceNewVersion: removed.Count + changed.Count > 0);
        removed.ForEach(row => SecretRows.Delete(database, Name, id, row.Name));
        foreach (var (name, secret) in changed)
        {
            var value = protector.Protect(SecretRow.GetPurpose(Name, id, name), secret);
            SecretRows.Save(database, new(Name, id, name, document.Version, value));
        }

        return Decrypt(document, ListRows(database, id));
    }

    private List<SecretRow> ListRows(SqliteConnection database, string id) =>
        SecretRows.List(database, Name).FindAll(row => row.Id == id);

    private Connection<T> Decrypt(Versioned<T> document, IEnumerable<SecretRow> rows) =>
        new(
            document.Value,
            document.Version,
            rows.ToDictionary(row => row.Name, row => new ConnectionSecret(TryDecrypt(row), row.Version))
        );

    private string? TryDecrypt(SecretRow row)
    {
        try
        {
            return protector.Unprotect(row.Purpose, row.Value);
        }
        catch (SecretUnavailableException)
        {
            return null;
        }
    }

    /// <param name="Source">The cached documents before the read. Every change replaces that list.</param>
    /// <param name="Connections">The connections.</param>
    private sealed record CachedConnections(IReadOnlyList<T> Source, IReadOnlyList<Connection<T>> Connections);
}
