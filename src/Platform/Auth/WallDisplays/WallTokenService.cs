using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Manages tokens for read-only wall displays. A token is shown once and stored as a hash. Removing it ends its
/// sessions.
/// </summary>
public sealed class WallTokenService(
    WallTokenStore store,
    SessionService sessionService,
    LoginThrottle throttle,
    EventLog events,
    TimeProvider time
)
{
    internal const int MaxTokens = 100;
    private const int TokenBytes = 32;

    public Task<IReadOnlyList<WallTokenView>> ListAsync(CancellationToken cancellationToken) =>
        store.ListWallTokensAsync(cancellationToken);

    /// <summary>Creates a token. Returns null if the token limit is reached.</summary>
    public async Task<NewWallToken?> AddAsync(string name, int? days, string actor, CancellationToken cancellationToken)
    {
        var token = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(TokenBytes));
        var now = time.GetUtcNow();
        var row = new WallTokenView(
            Guid.NewGuid(),
            name,
            now,
            null,
            days is { } validDays ? now.AddDays(validDays) : null
        )
        {
            Owner = actor,
        };
        if (!await store.AddWallTokenAsync(row, Hash(token), MaxTokens, cancellationToken))
        {
            return null;
        }

        events.PostUserEvent("wall.added", Severity.Warning, actor, $"{actor} added the wall link {name}");
        return new(row.Id, name, token);
    }

    /// <summary>Removes a token and ends its sessions. Returns false if it does not exist.</summary>
    public async Task<bool> RemoveAsync(Guid id, string actor, CancellationToken cancellationToken)
    {
        var name = (await store.ListWallTokensAsync(cancellationToken)).FirstOrDefault(t => t.Id == id)?.Name;
        if (name is null || !await store.RemoveWallTokenAsync(id, cancellationToken))
        {
            return false;
        }

        events.PostUserEvent("wall.removed", Severity.Warning, actor, $"{actor} removed the wall link {name}");
        await sessionService.EndWhereAsync(s => s.Row.Wall?.Id == id, "the wall link was removed");
        return true;
    }

    /// <summary>
    /// Starts a session for a wall display. Only invalid tokens are throttled, because a valid one cannot be guessed.
    /// </summary>
    public async Task<SignInOutcome> SignInAsync(string token, SignInClient client, CancellationToken cancellationToken)
    {
        if (await FindAsync(token, cancellationToken) is not { } wall)
        {
            if (throttle.Attempt("a wall link", client) is { } wait)
            {
                return new SignInOutcome.Throttled(wait);
            }

            events.PostUserEvent(
                "session.refused",
                Severity.Warning,
                null,
                $"An invalid wall link from {client.Address} was rejected"
            );
            return new SignInOutcome.InvalidCredentials();
        }

        var session = await sessionService.StartWallAsync(
            wall.Name,
            new(wall.Id, wall.ExpiresAt),
            client,
            cancellationToken
        );
        if (await FindAsync(token, CancellationToken.None) is null)
        {
            await sessionService.EndAsync(session.Id, "the wall link was removed");
            return new SignInOutcome.InvalidCredentials();
        }

        events.PostUserEvent(
            "session.started",
            Severity.Info,
            session.User,
            $"The display {wall.Name} signed in from {client.Address}"
        );
        return new SignInOutcome.Success(session);
    }

    /// <summary>Ends the sessions of links that were revoked or suspended.</summary>
    public async Task EndInvalidSessionsAsync(CancellationToken cancellationToken)
    {
        var sessions = await sessionService.ListAsync(cancellationToken);
        var invalid = sessions.Select(s => s.Row.Wall?.Id).OfType<Guid>().ToHashSet();
        if (invalid.Count == 0)
        {
            return;
        }

        var tokens = await store.ListWallTokensAsync(cancellationToken);
        invalid.ExceptWith(tokens.Where(token => !token.IsSuspended).Select(token => token.Id));
        await sessionService.EndWhereAsync(
            s => s.Row.Wall is { } wall && invalid.Contains(wall.Id),
            "the wall link was revoked or suspended"
        );
    }

    private async Task<WallTokenView?> FindAsync(string token, CancellationToken cancellationToken) =>
        await store.FindWallTokenAsync(Hash(token), cancellationToken) is { IsSuspended: false } found
        && !(found.ExpiresAt <= time.GetUtcNow())
            ? found
            : null;

    private static byte[] Hash(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));
}

/// <summary>A wall token without its secret.</summary>
public sealed record WallTokenView(
    Guid Id,
    string Name,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    DateTimeOffset? ExpiresAt
)
{
    /// <summary>The account that created the link or took it over, or null if that is unknown.</summary>
    public string? Owner { get; init; }

    /// <summary>Whether the link gives no access, because its owner has a scope or is overdue for a single sign-on.</summary>
    public bool IsSuspended { get; init; }
}

/// <summary>A newly created wall token with its secret, which is shown only once.</summary>
public sealed record NewWallToken(Guid Id, string Name, string Token);
