using AccessScope = Jarvis.Safety.AccessScope;

namespace Jarvis.Platform.Auth;

/// <summary>A session that has not ended or expired.</summary>
public sealed class ActiveSession : IDisposable
{
    private readonly CancellationTokenSource _ended = new();
    private long _lastSeenTicks;
    private long _authenticatedTicks;

    internal ActiveSession(StoredSession row, AccountRole role, bool isPersisted)
    {
        Row = row;
        Role = role;
        IsPersisted = isPersisted;
        Ended = _ended.Token;
        _lastSeenTicks = row.RotatedAt.UtcTicks;
        // A provider can sign a user in without asking for credentials.
        _authenticatedTicks = IsSso ? 0 : row.CreatedAt.UtcTicks;
    }

    public Guid Id => Row.Id;
    public string User => Row.User;
    public AccountRole Role { get; }

    /// <summary>The account's ID. Null for a wall display and for an emergency sign-in.</summary>
    public Guid? AccountId { get; init; }

    /// <summary>When the account was created. Earlier records with its name belong to a deleted account.</summary>
    public DateTimeOffset? AccountCreatedAt { get; init; }

    /// <summary>The account's scope, or null for unrestricted access. Changing it ends the session.</summary>
    public AccessScope? Scope { get; init; }
    public DateTimeOffset ExpiresAt => Row.ExpiresAt;

    /// <summary>The time of the last request or refresh.</summary>
    public DateTimeOffset LastSeenAt => new(Interlocked.Read(ref _lastSeenTicks), TimeSpan.Zero);

    /// <summary>When the password was last entered. After a restart, this reverts to the sign-in time.</summary>
    public DateTimeOffset AuthenticatedAt => new(Interlocked.Read(ref _authenticatedTicks), TimeSpan.Zero);

    /// <summary>Whether the session belongs to a read-only wall display.</summary>
    public bool IsWall => Row.Wall is not null;

    /// <summary>Whether the session was started through single sign-on.</summary>
    public bool IsSso => Row.SsoEndsAt is not null;

    /// <summary>False if the session exists only in memory.</summary>
    public bool IsPersisted { get; }

    /// <summary>Why the session could not be stored, such as a full disk, or null.</summary>
    public string? StorageError { get; init; }

    /// <summary>
    /// Whether the session started while the database was unavailable. It ends as soon as the database is available
    /// again.
    /// </summary>
    public bool IsEmergency { get; init; }

    /// <summary>
    /// Cancelled when the session is revoked or expires. Use it to close connections opened under the session.
    /// </summary>
    public CancellationToken Ended { get; }

    /// <summary>Whether the session can only add a required second factor. Null until it has been evaluated.</summary>
    internal bool? EnrollmentRequired { get; set; }

    internal StoredSession Row { get; set; }

    /// <summary>The server's uptime at the last refresh. Negative for a refresh before the server started.</summary>
    internal TimeSpan RotatedAtUptime { get; set; }

    internal CurrentUser ToCurrentUser() =>
        new(User, Role, Id, IsWall)
        {
            Scope = Scope,
            AccountId = AccountId,
            AccountCreatedAt = AccountCreatedAt,
        };

    internal void MarkSeen(DateTimeOffset at) => Interlocked.Exchange(ref _lastSeenTicks, at.UtcTicks);

    /// <summary>A time in the future does not count, so setting the clock back does not extend a confirmation.</summary>
    internal bool IsAuthenticatedWithin(TimeSpan maxAge, DateTimeOffset now) =>
        (now - AuthenticatedAt).Duration() <= maxAge;

    internal void MarkReauthenticated(DateTimeOffset at) => Interlocked.Exchange(ref _authenticatedTicks, at.UtcTicks);

    public void Dispose() => _ended.Dispose();

    internal void End() => _ended.Cancel();
}
