using System.Data.Common;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Connections;

/// <summary>The event that records a change of a connection.</summary>
internal sealed record ConnectionEvent(string Type, string Summary, Severity Severity = Severity.Info);

/// <summary>
/// Changes the connections of one kind, one at a time: validate, merge, test, store with the secrets, post the event and
/// activate. A failure before the write changes nothing. The methods throw <see cref="DbException"/> if the database is
/// unavailable.
/// </summary>
/// <typeparam name="TRequest">What the form sends.</typeparam>
/// <typeparam name="T">The stored settings.</typeparam>
/// <typeparam name="TTest">What a successful test returns, for the later steps.</typeparam>
internal abstract class ConnectionEditor<TRequest, T, TTest>(ConnectionStore<T> store, EventLog events)
    where T : class
    where TTest : class
{
    private readonly EditLock _lock = new();

    protected ConnectionStore<T> Store => store;

    /// <summary>Tests and saves a connection.</summary>
    /// <param name="id">Null adds a connection. Empty for a kind with only one.</param>
    /// <param name="request">The form's values.</param>
    /// <param name="version">The version that the form has loaded, or null.</param>
    /// <param name="actor">The user's name.</param>
    /// <param name="cancellationToken">Has no effect once the test has passed.</param>
    public async Task<Result<Connection<T>, ApiError>> SaveAsync(
        string? id,
        TRequest request,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (id is not null && CheckEditable(id) is { } refusal)
        {
            return refusal;
        }

        var previous = id is null ? null : store.FindIntact(id);
        var prepared = Prepare(id, request, previous, id is null ? null : version);
        if (prepared.Failed)
        {
            return prepared.Error;
        }

        var draft = prepared.Value;
        TTest? test = null;
        if (NeedsTest(draft))
        {
            var tested = await TestAsync(draft, cancellationToken);
            if (tested.Failed)
            {
                return tested.Error;
            }

            test = tested.Value;
            var completed = Complete(draft, test);
            RequireSameDestinations(draft.Settings, completed);
            draft = draft with { Connection = draft.Connection.WithSettings(completed) };
            if (Validate(draft) is { } error)
            {
                return error;
            }
        }

        var change = new SavedChange(GetId(draft.Settings), previous, draft.Connection, test);
        var saved = await WriteAsync(change);
        if (!saved.Failed)
        {
            await FinishAsync(change with { Current = saved.Value }, actor);
        }

        return saved;
    }

    /// <summary>Tests a form without saving it. The rules for stored secrets are those of a save.</summary>
    public async Task<Result<TTest, ApiError>> TestFormAsync(
        string? id,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var prepared = Prepare(id, request, id is null ? null : store.FindIntact(id), version: null);
        return prepared.Failed ? prepared.Error : await TestAsync(prepared.Value, cancellationToken);
    }

    /// <summary>Deletes a connection and its secrets. Returns the error, or null.</summary>
    public async Task<ApiError?> RemoveAsync(
        string id,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        if (CheckEditable(id) is { } refusal)
        {
            return refusal;
        }

        var change = new SavedChange(id, store.FindIntact(id), null, null);
        var error = await store.Documents.Db.WriteAsync(
            database =>
            {
                var conflict = store.Documents.CheckVersion(database, id, version);
                if (conflict is null)
                {
                    OnWrite(database, change);
                    store.Documents.Delete(database, id);
                }

                return conflict;
            },
            CancellationToken.None
        );
        if (error is null)
        {
            await FinishAsync(change, actor);
        }

        return error;
    }

    /// <summary>
    /// Applies a change that Jarvis itself makes to each connection, such as dropping a removed cluster. It is activated,
    /// but neither tested nor posted, and cannot change where a secret is sent.
    /// </summary>
    public async Task UpdateAllAsync(Func<T, T> update)
    {
        using var editing = await _lock.AcquireAsync(CancellationToken.None);
        foreach (var previous in store.List())
        {
            var settings = update(previous.Settings);
            if (store.Documents.AreEqual(previous.Settings, settings))
            {
                continue;
            }

            RequireSameDestinations(previous.Settings, settings);
            var change = new SavedChange(GetId(settings), previous, previous.WithSettings(settings), null);
            await store.Documents.Db.WriteAsync(
                database =>
                {
                    OnWrite(database, change);
                    store.Documents.Save(database, settings);
                },
                CancellationToken.None
            );
            await ActivateAsync(change with { Current = store.FindIntact(change.Id) });
        }
    }

    /// <summary>Refuses to change or remove a connection, such as an unknown one or one from the configuration.</summary>
    protected virtual ApiError? CheckEditable(string id) => null;

    /// <summary>Validates the form and returns its settings. Take what the form lacks from <paramref name="previous"/>.</summary>
    protected abstract Result<T, ApiError> ReadSettings(TRequest request, T? previous);

    /// <summary>Validates and returns an entered secret. Null keeps the stored one, and an empty text removes it.</summary>
    protected virtual Result<string?, ApiError> ReadSecret(TRequest request, string name) => new(value: null);

    /// <summary>Creates the error for a stored secret that cannot be kept.</summary>
    protected virtual ApiError CreateSecretError(string detail) => ApiError.BadRequest("SECRET_REQUIRED", detail);

    /// <summary>
    /// Checks the merged settings together with their secrets and with the other connections. Runs before the test, and
    /// again after <see cref="Complete"/>.
    /// </summary>
    protected virtual ApiError? Validate(Draft draft) => null;

    protected virtual bool NeedsTest(Draft draft) => true;

    /// <summary>Sends a real request with the draft's settings and secrets.</summary>
    protected abstract Task<Result<TTest, ApiError>> TestAsync(Draft draft, CancellationToken cancellationToken);

    /// <summary>Adds what the test has found to the settings.</summary>
    protected virtual T Complete(Draft draft, TTest test) => draft.Settings;

    /// <summary>Writes other data in the same transaction, just before the connection itself.</summary>
    protected virtual void OnWrite(SqliteConnection database, SavedChange change) { }

    protected abstract ConnectionEvent Describe(SavedChange change, string actor);

    /// <summary>Applies a committed change. The next change waits for it, so it must not call this editor.</summary>
    protected virtual Task ActivateAsync(SavedChange change) => Task.CompletedTask;

    private string GetId(T settings) => store.Kind.Document.GetId(settings);

    private Result<Draft, ApiError> Prepare(string? id, TRequest request, Connection<T>? previous, long? version)
    {
        var requested = ReadSettings(request, previous?.Settings);
        if (requested.Failed)
        {
            return requested.Error;
        }

        if (id is not null)
        {
            store.Documents.RequireId(requested.Value, id);
        }
        else if (store.FindIntact(GetId(requested.Value)) is not null)
        {
            return ApiError.Conflict("CONNECTION_EXISTS", "This connection already exists. Edit it instead.");
        }

        Dictionary<string, string?> entered = [];
        foreach (var field in store.Kind.Secrets(requested.Value))
        {
            var secret = ReadSecret(request, field.Name);
            if (secret.Error is { } secretError)
            {
                return secretError;
            }

            entered[field.Name] = secret.Value;
        }

        var merged = store.Documents.Db.Read(database => store.Documents.Merge(database, requested.Value, version));
        if (merged.Failed)
        {
            return merged.Error;
        }

        var settings = merged.Value.Value;
        var conflicts = entered
            .Where(secret => secret.Value is not null && IsStale(secret.Key, secret.Value))
            .Select(secret => secret.Key)
            .ToList();
        if (conflicts.Count > 0)
        {
            return EditConflict.Changed(conflicts, merged.Value.Version);
        }

        var resolved = store.Resolve(settings, entered.GetValueOrDefault);
        if (resolved.Failed)
        {
            return CreateSecretError(resolved.Error);
        }

        var draft = new Draft(request, resolved.Value, previous);
        return Validate(draft) is { } error ? error : draft;

        // Since the form was loaded, someone else has changed the secret's destination, or the secret itself.
        bool IsStale(string name, string secret) =>
            GetDestination(requested.Value, name) != GetDestination(settings, name)
            || (
                previous?.Secrets.GetValueOrDefault(name) is { } stored
                && stored.Version > version
                && stored.Value != secret
            );
    }

    private string? GetDestination(T settings, string name) => store.Kind.FindField(settings, name)?.Destination;

    private void RequireSameDestinations(T before, T after)
    {
        store.Documents.RequireId(after, GetId(before));
        if (store.Kind.Secrets(before).Any(field => GetDestination(after, field.Name) != field.Destination))
        {
            throw new InvalidOperationException($"Only a form can change where a secret of '{store.Name}' is sent.");
        }
    }

    private async Task<Result<Connection<T>, ApiError>> WriteAsync(SavedChange change)
    {
        var connection = change.Current!;
        var secrets = connection.Secrets.ToDictionary(secret => secret.Key, secret => secret.Value.Value!);
        try
        {
            return await store.Documents.Db.WriteAsync<Result<Connection<T>, ApiError>>(
                database =>
                {
                    if (
                        store.Documents.CheckVersion(database, change.Id, change.Previous?.Version ?? 0) is { } conflict
                    )
                    {
                        return conflict;
                    }

                    OnWrite(database, change);
                    return store.Save(database, connection.Settings, secrets);
                },
                CancellationToken.None
            );
        }
        catch (SecretUnavailableException e)
        {
            return ApiError.Unavailable("SECRET_UNAVAILABLE", $"Cannot store the secret. {e.Message}");
        }
    }

    // The event is first, so that a stored change is recorded even if its activation fails.
    private Task FinishAsync(SavedChange change, string actor)
    {
        var (type, summary, severity) = Describe(change, actor);
        events.PostUserEvent(type, severity, actor, summary);
        return ActivateAsync(change);
    }

    /// <summary>A connection that is about to be saved.</summary>
    /// <param name="Request">The form's values. Use them only for options, such as skipping the test.</param>
    /// <param name="Connection">The merged settings, with the entered secrets and the stored ones that may stay.</param>
    /// <param name="Previous">The stored connection, or null.</param>
    protected sealed record Draft(TRequest Request, Connection<T> Connection, Connection<T>? Previous)
    {
        public T Settings => Connection.Settings;
    }

    /// <param name="Id">The ID of the connection.</param>
    /// <param name="Previous">Null if the connection was not set up.</param>
    /// <param name="Current">Null for a removal.</param>
    /// <param name="Test">Null if no test ran.</param>
    protected sealed record SavedChange(string Id, Connection<T>? Previous, Connection<T>? Current, TTest? Test);
}
