using System.Collections.Concurrent;
using System.Data.Common;
using System.Security.Cryptography;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;
using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Keeps all active sessions in memory, backed by the database, and creates and verifies their tokens.
/// </summary>
public sealed partial class SessionService(
    SessionStore store,
    AccountStore accountStore,
    SessionCookieTokens cookieTokens,
    AccessTokenService accessTokens,
    IOptions<AuthOptions> options,
    TimeProvider time,
    ILogger<SessionService> log
) : IDisposable
{
    [Limit("Lifetime of an emergency session")]
    internal static readonly TimeSpan EmergencyLifetime = TimeSpan.FromHours(4);
    private readonly ConcurrentDictionary<Guid, ActiveSession> _active = new();
    private const int MaxEndReasons = 1000;
    private readonly ConcurrentDictionary<Guid, string> _recentEndReasons = new();
    private readonly HashSet<Guid> _pendingDeletes = [];
    private readonly SemaphoreSlim _lock = new(1, 1);
    private readonly long _startedAt = time.GetTimestamp();
    private volatile bool _loaded;

    private TimeSpan Uptime => time.GetElapsedTime(_startedAt);

    public TimeSpan AccessTokenLifetime => TimeSpan.FromMinutes(options.Value.AccessMinutes);

    public TimeSpan SessionLifetime => TimeSpan.FromDays(options.Value.SessionDays);

    /// <summary>Returns the session if it is active.</summary>
    public async ValueTask<ActiveSession?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        if (!_loaded)
        {
            await LoadAsync(cancellationToken);
        }

        return _active.TryGetValue(id, out var session) && !IsExpired(session) ? session : null;
    }

    /// <summary>Returns the active session of a valid access token.</summary>
    public async ValueTask<ActiveSession?> FindByAccessTokenAsync(string token, CancellationToken cancellationToken) =>
        await accessTokens.ValidateAsync(token) is { } id ? await FindAsync(id, cancellationToken) : null;

    /// <summary>Returns the active session of a <c>jarvis_access_…</c> cookie.</summary>
    public async ValueTask<ActiveSession?> FindByHubTokenAsync(string token, CancellationToken cancellationToken) =>
        SessionCookieTokens.ParseHubToken(token) is { } parsed
        && await FindAsync(parsed.Session, cancellationToken) is { } session
        && cookieTokens.VerifyHubToken(session.Row, parsed)
            ? session
            : null;

    /// <summary>Returns the active session of a refresh token, without consuming the token.</summary>
    public async ValueTask<ActiveSession?> FindByRefreshTokenAsync(
        string? token,
        CancellationToken cancellationToken
    ) =>
        SessionCookieTokens.ParseRefreshToken(token ?? "") is { } parsed
        && await FindAsync(parsed.Session, cancellationToken) is { } session
        && cookieTokens.VerifyRefreshToken(session.Row, parsed)
            ? session
            : null;

    /// <summary>Lists all active sessions.</summary>
    public async ValueTask<IReadOnlyList<ActiveSession>> ListAsync(CancellationToken cancellationToken)
    {
        if (!_loaded)
        {
            await LoadAsync(cancellationToken);
        }

        return [.. _active.Values.Where(s => !IsExpired(s))];
    }

    /// <summary>Every refresh raises the generation first, so only a sign-in gets a token of generation 0.</summary>
    public string CreateAccessToken(ActiveSession session) =>
        accessTokens.Create(session.Id, AccessTokenLifetime, isFromSignIn: session.Row.Generation == 0);

    /// <summary>Creates a token that is valid for the lifetime of the session and is accepted only by hubs.</summary>
    public string CreateHubToken(ActiveSession session) => cookieTokens.CreateHubToken(session.Row);

    /// <summary>Returns the session's current refresh token.</summary>
    public string CreateRefreshToken(ActiveSession session) => cookieTokens.CreateRefreshToken(session.Row);

    /// <param name="user">The account name.</param>
    /// <param name="role">The account's role.</param>
    /// <param name="client">The client that is signing in.</param>
    /// <param name="persist">False while the database is unavailable. The session then exists only in memory.</param>
    /// <param name="cancellationToken">Cancels the operation before anything is stored.</param>
    public Task<ActiveSession> StartAsync(
        string user,
        AccountRole role,
        SignInClient client,
        bool persist,
        CancellationToken cancellationToken
    ) => StartAsync(user, role, null, client, persist, ssoEndsAt: null, cancellationToken);

    /// <summary>Starts a single sign-on session, which cannot be renewed beyond <paramref name="endsAt"/>.</summary>
    public Task<ActiveSession> StartSsoAsync(
        string user,
        AccountRole role,
        DateTimeOffset endsAt,
        SignInClient client,
        CancellationToken cancellationToken
    ) => StartAsync(user, role, null, client, persist: true, endsAt, cancellationToken);

    /// <summary>Starts a session for a wall display.</summary>
    public Task<ActiveSession> StartWallAsync(
        string name,
        WallTokenReference wall,
        SignInClient client,
        CancellationToken cancellationToken
    ) =>
        StartAsync($"wall:{name}", AccountRole.Viewer, wall, client, persist: true, ssoEndsAt: null, cancellationToken);

    /// <summary>
    /// Rotates a refresh token. During the grace period, the previous token returns the same successor. Any older token
    /// is treated as stolen and ends the session.
    /// </summary>
    public async Task<RefreshResult> RenewAsync(string token, CancellationToken cancellationToken)
    {
        if (SessionCookieTokens.ParseRefreshToken(token) is not { } parsed)
        {
            return RefreshResult.Unknown;
        }

        var session = await FindAsync(parsed.Session, cancellationToken);
        if (session is null)
        {
            return new RefreshResult.Invalid(_recentEndReasons.GetValueOrDefault(parsed.Session));
        }

        if (!cookieTokens.VerifyRefreshToken(session.Row, parsed))
        {
            return RefreshResult.Unknown;
        }

        var generation = parsed.Generation;

        await _lock.WaitAsync(cancellationToken);
        try
        {
            var row = session.Row;
            var now = time.GetUtcNow();
            if (!_active.ContainsKey(session.Id))
            {
                return new RefreshResult.Invalid(_recentEndReasons.GetValueOrDefault(session.Id));
            }

            if (
                generation == row.Generation - 1
                && Uptime - session.RotatedAtUptime <= TimeSpan.FromSeconds(options.Value.RefreshGraceSeconds)
            )
            {
                return new RefreshResult.Renewed(session);
            }

            if (generation < row.Generation)
            {
                LogReuse(session.User, session.Id);
                await EndAsync([session], "a refresh token was reused");
                return new RefreshResult.Reused(session.User);
            }

            if (generation > row.Generation)
            {
                return RefreshResult.Unknown;
            }

            // A session that is still active past its limit shows that the clock has jumped ahead.
            var limit = row.SsoEndsAt ?? row.Wall?.ExpiresAt;
            var keepsLifetime = session.IsEmergency || limit <= now;
            var next = row with
            {
                Generation = generation + 1,
                RotatedAt = now,
                ExpiresAt = keepsLifetime ? now + GetRemainingTime(session) : GetExpiry(limit, now),
            };
            if (session.IsPersisted)
            {
                await TryStoreAsync(() => store.UpdateSessionAsync(next, cancellationToken));
            }

            session.RotatedAtUptime = Uptime;
            session.Row = next;
            session.MarkSeen(now);
            return new RefreshResult.Renewed(session);
        }
        finally
        {
            _lock.Release();
        }
    }

    /// <summary>
    /// Ends a session immediately and cancels <see cref="ActiveSession.Ended"/>. It takes no cancellation token, because
    /// it must complete even if the client disconnects.
    /// </summary>
    public async Task EndAsync(Guid id, string reason)
    {
        if (await FindAsync(id, CancellationToken.None) is not { } session)
        {
            return;
        }

        await EndLockedAsync(() => [session], reason);
    }

    /// <summary>Ends all sessions of an account, after its password or role was changed or it was deleted.</summary>
    public Task<int> EndAllForUserAsync(string user, string reason) =>
        EndWhereAsync(s => s.User == user && !s.IsWall, reason);

    /// <summary>Ends the matching sessions and returns their number.</summary>
    public async Task<int> EndWhereAsync(Func<ActiveSession, bool> predicate, string reason)
    {
        if (!_loaded)
        {
            await LoadAsync(CancellationToken.None);
        }

        return await EndLockedAsync(() => [.. _active.Values.Where(predicate)], reason);
    }

    /// <summary>
    /// Ends sessions that have expired or whose account was deleted or changed its role, and retries failed database
    /// deletions.
    /// </summary>
    public async Task EndExpiredAsync(CancellationToken cancellationToken)
    {
        if (!_loaded)
        {
            await LoadAsync(cancellationToken);
        }

        await EndLockedAsync(() => [.. _active.Values.Where(IsExpired)], "the session expired");
        await _lock.WaitAsync(cancellationToken);
        try
        {
            await RemoveStoredAsync();
            if (_loaded)
            {
                await EndAsync(
                    await FindOrphanedAsync(cancellationToken),
                    "the account or wall link was changed or deleted"
                );
            }
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose()
    {
        _lock.Dispose();
        foreach (var session in _active.Values)
        {
            session.Dispose();
        }
    }

    private async Task<ActiveSession> StartAsync(
        string user,
        AccountRole role,
        WallTokenReference? wall,
        SignInClient client,
        bool persist,
        DateTimeOffset? ssoEndsAt,
        CancellationToken cancellationToken
    )
    {
        if (!_loaded)
        {
            await LoadAsync(cancellationToken);
        }

        await _lock.WaitAsync(cancellationToken);
        try
        {
            var now = time.GetUtcNow();
            var userSessions = _active
                .Values.Where(s => s.User == user && s.Row.Wall?.Id == wall?.Id)
                .OrderBy(s => s.RotatedAtUptime)
                .ToList();
            await EndAsync(
                [.. userSessions.Take(userSessions.Count - options.Value.SessionsPerAccount + 1)],
                "the account reached its session limit"
            );
            var row = new StoredSession
            {
                Id = Guid.NewGuid(),
                User = user,
                Seed = RandomNumberGenerator.GetBytes(16),
                CreatedAt = now,
                RotatedAt = now,
                Wall = wall,
                SsoEndsAt = ssoEndsAt,
                ExpiresAt = persist ? GetExpiry(ssoEndsAt ?? wall?.ExpiresAt, now) : now + EmergencyLifetime,
                Address = client.Address,
                UserAgent = client.UserAgent.Length > 200 ? client.UserAgent[..200] : client.UserAgent,
            };
            // Read under the lock: a concurrent scope change is either visible here or ends this session afterwards.
            var hasAccount = persist && wall is null;
            var account = hasAccount ? await accountStore.TryFindAccountAsync(user, cancellationToken) : null;
            var failure = persist ? await TryStoreAsync(() => store.AddSessionAsync(row, cancellationToken)) : null;
            var session = new ActiveSession(row, role, persist && failure is null)
            {
                StorageError = StorageFailure.Describe(failure),
                IsEmergency = !persist,
                RotatedAtUptime = Uptime,
                Scope = hasAccount ? GetScope(account) : null,
                AccountId = account?.Id,
                AccountCreatedAt = account?.CreatedAt,
            };
            _active[session.Id] = session;
            return session;
        }
        finally
        {
            _lock.Release();
        }
    }

    // Elapsed time decides, so that a jump of the system clock neither ends a session nor extends it.
    private TimeSpan GetRemainingTime(ActiveSession session)
    {
        var row = session.Row;
        return row.ExpiresAt - row.RotatedAt - (Uptime - session.RotatedAtUptime);
    }

    private bool IsExpired(ActiveSession session) => GetRemainingTime(session) <= TimeSpan.Zero;

    private DateTimeOffset GetExpiry(DateTimeOffset? limit, DateTimeOffset now) =>
        limit < now + SessionLifetime ? limit.Value : now + SessionLifetime;

    private async Task<int> EndLockedAsync(Func<ActiveSession[]> selectSessions, string reason)
    {
        await _lock.WaitAsync(CancellationToken.None);
        try
        {
            var sessions = selectSessions();
            await EndAsync(sessions, reason);
            return sessions.Length;
        }
        finally
        {
            _lock.Release();
        }
    }

    private async Task EndAsync(ActiveSession[] sessions, string reason)
    {
        if (sessions.Length == 0)
        {
            return;
        }

        foreach (var session in sessions)
        {
            _active.TryRemove(session.Id, out _);
            session.End();
            if (_recentEndReasons.Count >= MaxEndReasons)
            {
                _recentEndReasons.Clear();
            }

            _recentEndReasons[session.Id] = reason;
            LogEnded(session.Id, session.User, reason);
        }

        _pendingDeletes.UnionWith(sessions.Where(s => s.IsPersisted).Select(s => s.Id));
        await RemoveStoredAsync();
    }

    private async Task RemoveStoredAsync()
    {
        if (
            _pendingDeletes.Count > 0
            && await TryStoreAsync(() => store.RemoveSessionsAsync([.. _pendingDeletes], CancellationToken.None))
                is null
        )
        {
            _pendingDeletes.Clear();
        }
    }

    // A session row is deleted with its account or wall token, possibly by another process.
    private async Task<ActiveSession[]> FindOrphanedAsync(CancellationToken cancellationToken)
    {
        if (_active.IsEmpty)
        {
            return [];
        }

        var rows = (await store.ListSessionsAsync(cancellationToken)).ToDictionary(s => s.Session.Id, s => s.Role);
        var accounts = await ReadAccountsAsync(cancellationToken);
        return [.. _active.Values.Where(s => HasLostRow(s) || HasLostAccount(s))];

        bool HasLostRow(ActiveSession session) =>
            session.IsPersisted && !(rows.TryGetValue(session.Id, out var role) && role == session.Role);

        bool HasLostAccount(ActiveSession session) =>
            !session.IsWall
            && !session.IsEmergency
            && !(
                accounts.TryGetValue(session.User, out var account)
                && (account.Id, account.Role, account.Scope) == (session.AccountId, session.Role, session.Scope)
            );
    }

    private static AccessScope? GetScope(Account? account) => account is null ? AccessScope.Nothing : account.Scope;

    private async Task<Dictionary<string, Account>> ReadAccountsAsync(CancellationToken cancellationToken) =>
        (await accountStore.ListAccountsAsync(cancellationToken)).ToDictionary(a => a.Name, StringComparer.Ordinal);

    // A full disk must not lock users out. A session that cannot be stored stays in memory until the process exits.
    private async Task<DbException?> TryStoreAsync(Func<Task> write)
    {
        try
        {
            await write();
            return null;
        }
        catch (DbException e)
        {
            LogNotStored(e.Message);
            return e;
        }
    }

    private async Task LoadAsync(CancellationToken cancellationToken)
    {
        if (accountStore.DatabaseError is not null)
        {
            return;
        }

        await _lock.WaitAsync(cancellationToken);
        try
        {
            if (_loaded)
            {
                return;
            }

            var accounts = await ReadAccountsAsync(cancellationToken);
            foreach (var (row, role) in await store.LoadActiveSessionsAsync(time.GetUtcNow(), cancellationToken))
            {
                var account = accounts.GetValueOrDefault(row.User);
                var age = time.GetUtcNow() - row.RotatedAt;
                var session = new ActiveSession(row, role, isPersisted: true)
                {
                    RotatedAtUptime = age > TimeSpan.Zero ? Uptime - age : Uptime,
                    Scope = row.Wall is null ? GetScope(account) : null,
                    AccountId = account?.Id,
                    AccountCreatedAt = account?.CreatedAt,
                };
                _active.TryAdd(row.Id, session);
            }

            _loaded = true;
            await EndAsync([.. _active.Values.Where(s => s.IsEmergency)], "the database is available again");
        }
        catch (DbException e)
        {
            LogNotLoaded(e.Message);
        }
        finally
        {
            _lock.Release();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A refresh token of {User} was reused; ending session {Session}"
    )]
    private partial void LogReuse(string user, Guid session);

    [LoggerMessage(Level = LogLevel.Information, Message = "Session {Session} of {User} ended: {Reason}")]
    private partial void LogEnded(Guid session, string user, string reason);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A session could not be saved to or removed from the database: {Reason}"
    )]
    private partial void LogNotStored(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "Stored sessions could not be read: {Reason}")]
    private partial void LogNotLoaded(string reason);
}
