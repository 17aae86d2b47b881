using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;

namespace Jarvis.Platform.Core;

/// <summary>The documents of any kind.</summary>
internal interface IDocuments
{
    /// <summary>The documents that a read has found damaged, as <c>KIND/ID</c>.</summary>
    IEnumerable<string> Damaged { get; }
}

/// <summary>
/// Stores and caches the documents of one kind. The methods throw <see cref="DbException"/> if the database is
/// unavailable. Those that take a connection are for use inside <see cref="AppDb.WriteAsync{T}"/>, and
/// <see cref="DocumentEditing"/> saves what users enter.
/// </summary>
internal sealed class Documents<T>(DocumentKind<T> kind, AppDb db, ILogger? log = null)
    : DocumentTable<T>(kind),
        IDocuments
    where T : class
{
    private readonly ILogger _log = log ?? NullLogger.Instance;
    private readonly ConcurrentDictionary<string, bool> _damaged = new(StringComparer.Ordinal);
    private DocumentCache<T>? _cache;

    /// <summary>The cache as it will be once this transaction is committed. Used only under the write lock.</summary>
    private (AppDbTransaction Transaction, DocumentCache<T> Cache)? _pending;

    /// <summary>Raised after the commit, outside the write lock. Events of concurrent writes can arrive in any order.</summary>
    public event Action<DocumentChange<T>>? Changed;

    public AppDb Db => db;

    public IEnumerable<string> Damaged => _damaged.Keys.Select(id => $"{Kind.Name}/{id}");

    public async Task<T?> FindAsync(string id, CancellationToken cancellationToken) =>
        (await FindVersionedAsync(id, cancellationToken))?.Value;

    public Task<Versioned<T>?> FindVersionedAsync(string id, CancellationToken cancellationToken)
    {
        if (!Kind.IsCached)
        {
            return db.ReadAsync(connection => FindVersioned(connection, id), cancellationToken);
        }

        var cache = GetCache();
        return cache.IsDamaged(id) ? throw CreateDamageError(id) : Task.FromResult(cache.Find(id));
    }

    /// <summary>Returns the document, or the kind's default.</summary>
    public async Task<T> GetAsync(string id, CancellationToken cancellationToken) =>
        (await GetVersionedAsync(id, cancellationToken)).Value;

    /// <summary>Returns the only document of the kind, or its default.</summary>
    public Task<T> GetAsync(CancellationToken cancellationToken) => GetAsync("", cancellationToken);

    /// <inheritdoc cref="GetAsync(string, CancellationToken)"/>
    public async Task<Versioned<T>> GetVersionedAsync(string id, CancellationToken cancellationToken) =>
        await FindVersionedAsync(id, cancellationToken) ?? GetDefault(id);

    /// <inheritdoc cref="GetAsync(CancellationToken)"/>
    public Task<Versioned<T>> GetVersionedAsync(CancellationToken cancellationToken) =>
        GetVersionedAsync("", cancellationToken);

    /// <summary>Returns the documents in the order of their creation.</summary>
    public async Task<IReadOnlyList<T>> ListAsync(CancellationToken cancellationToken) =>
        Kind.IsCached ? GetCache().Values : await db.ReadAsync(connection => List(connection), cancellationToken);

    /// <inheritdoc cref="ListAsync(CancellationToken)"/>
    public async Task<List<T>> ListAsync(DocumentFilter filter, CancellationToken cancellationToken) =>
        (await ListVersionedAsync(filter, cancellationToken)).ConvertAll(document => document.Value);

    /// <inheritdoc cref="ListAsync(CancellationToken)"/>
    public Task<List<Versioned<T>>> ListVersionedAsync(DocumentFilter filter, CancellationToken cancellationToken) =>
        Kind.IsCached
            ? Task.FromResult(GetCache().Documents.Where(document => Matches(document.Value, filter)).ToList())
            : db.ReadAsync(connection => ListVersioned(connection, filter), cancellationToken);

    /// <summary>For a cached kind. Returns null if the document is missing or cannot be read, and never throws for that.</summary>
    public T? FindCached(string id = "") => TryGetCache()?.Find(id)?.Value;

    /// <summary>For a cached kind. Returns null while the database cannot be read, and the same list until a change.</summary>
    public IReadOnlyList<T>? ListCached() => TryGetCache()?.Values;

    /// <summary>Creates or replaces a document, without validation. An unchanged document keeps its version.</summary>
    public Task<Versioned<T>> SaveAsync(T value, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Save(connection, value), cancellationToken);

    /// <summary>
    /// Changes the document or the kind's default atomically, without validation. Returns the result, or null if there is
    /// neither. The change runs once, under the write lock.
    /// </summary>
    public Task<T?> UpdateAsync(string id, Func<T, T> change, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Update(connection, id, change), cancellationToken);

    /// <summary>Changes each document in one transaction, without validation.</summary>
    public Task UpdateAllAsync(Func<T, T> change, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => UpdateAll(connection, change), cancellationToken);

    /// <summary>Returns whether the document existed.</summary>
    public Task<bool> DeleteAsync(string id, CancellationToken cancellationToken) =>
        db.WriteAsync(connection => Delete(connection, id), cancellationToken);

    protected override void OnWritten(SqliteConnection connection, string id, Versioned<T>? document)
    {
        var transaction = db.Transaction;
        if (Kind.IsCached)
        {
            GetPendingCache(connection, transaction).Set(id, document);
        }

        transaction.OnCommit(() => _damaged.TryRemove(id, out _));
        transaction.Notify(() => RaiseChanged(new(id, document?.Value)));
    }

    protected override List<T> ListAfterWrite(SqliteConnection connection, DocumentFilter filter) =>
        Kind.IsCached
            ? [.. GetPendingCache(connection, db.Transaction).Values.Where(value => Matches(value, filter))]
            : List(connection, filter);

    protected override void OnDamaged(string id)
    {
        if (_damaged.TryAdd(id, true))
        {
            DocumentLog.Damaged(_log, Kind.Name, id);
        }
    }

    private DocumentCache<T> GetPendingCache(SqliteConnection connection, AppDbTransaction transaction)
    {
        if (_pending is { } pending && pending.Transaction == transaction)
        {
            return pending.Cache;
        }

        var cache = Volatile.Read(ref _cache)?.Copy() ?? Load(connection);
        _pending = (transaction, cache);
        transaction.OnCommit(() =>
        {
            Volatile.Write(ref _cache, cache);
            _pending = null;
        });
        return cache;
    }

    private DocumentCache<T> GetCache()
    {
        if (Volatile.Read(ref _cache) is { } cache)
        {
            return cache;
        }

        // A write that is committed during this read has set a newer cache, which stays.
        var loaded = db.Read(Load);
        return Interlocked.CompareExchange(ref _cache, loaded, null) ?? loaded;
    }

    private DocumentCache<T>? TryGetCache()
    {
        if (!Kind.IsCached)
        {
            throw new InvalidOperationException($"The kind '{Kind.Name}' is not cached.");
        }

        try
        {
            return db.UnavailableReason is null ? GetCache() : null;
        }
        catch (DbException)
        {
            return null;
        }
    }

    private DocumentCache<T> Load(SqliteConnection connection)
    {
        var rows = DocumentRows.List(connection, Kind.Name, DocumentFilter.All);
        return new(rows.Select(row => KeyValuePair.Create(row.Id, TryParse(row))));
    }

    private bool Matches(T value, DocumentFilter filter)
    {
        var links = GetLinks(value);
        return (filter.Cluster is null || filter.Cluster == links.Cluster)
            && (filter.Vmid is null || filter.Vmid == links.Vmid)
            && (filter.Owner is null || filter.Owner == links.Owner);
    }

    // The write has succeeded, so a failing subscriber must not make it look as if it had not.
    private void RaiseChanged(DocumentChange<T> change)
    {
        foreach (var subscriber in Delegate.EnumerateInvocationList(Changed))
        {
            try
            {
                subscriber(change);
            }
            catch (Exception e)
            {
                DocumentLog.SubscriberFailed(_log, e, Kind.Name);
            }
        }
    }
}

internal static partial class DocumentLog
{
    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The document {Kind}/{Id} in jarvis.db is damaged; save it again, or restore a backup"
    )]
    public static partial void Damaged(ILogger logger, string kind, string id);

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not apply a change of {Kind}")]
    public static partial void SubscriberFailed(ILogger logger, Exception exception, string kind);
}
