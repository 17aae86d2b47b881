using System.Security.Cryptography;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Holds the server's half of enrollments and passkey prompts in memory. An entry is bound to a user, a session and a
/// purpose, and is returned only for the same three.
/// </summary>
public sealed class ChallengeCache(TimeProvider time)
{
    [Limit("Open passkey challenges per session")]
    internal const int MaxPerSession = 8;

    [Limit("Lifetime of a passkey challenge")]
    internal static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);
    private readonly List<Entry> _entries = [];
    private readonly Lock _lock = new();

    /// <summary>Returns the ID of the new entry. Beyond the limit, the session's oldest entry is dropped.</summary>
    internal string Add(ChallengeBinding binding, string state)
    {
        var now = time.GetUtcNow();
        var entry = new Entry(RandomNumberGenerator.GetHexString(32), binding, state, now + Lifetime);
        lock (_lock)
        {
            _entries.RemoveAll(e => e.ExpiresAt <= now);
            var existing = _entries.FindAll(e =>
                e.Binding.User == binding.User && e.Binding.Session == binding.Session
            );
            if (existing.Count >= MaxPerSession)
            {
                _entries.Remove(existing[0]);
            }

            _entries.Add(entry);
        }

        return entry.Id;
    }

    /// <summary>Returns the state without consuming it, or null.</summary>
    internal string? Peek(string id, ChallengeBinding binding)
    {
        lock (_lock)
        {
            return _entries.Find(e => e.Id == id && e.Binding == binding && e.ExpiresAt > time.GetUtcNow())?.State;
        }
    }

    /// <summary>Returns the state at most once, or null.</summary>
    internal string? Take(string id, ChallengeBinding binding)
    {
        lock (_lock)
        {
            var state = Peek(id, binding);
            _entries.RemoveAll(e => e.Id == id && e.Binding.User == binding.User);
            return state;
        }
    }

    private sealed record Entry(string Id, ChallengeBinding Binding, string State, DateTimeOffset ExpiresAt);
}

/// <summary>The only use for which a challenge is valid.</summary>
internal sealed record ChallengeBinding(string User, Guid? Session, string Purpose, string? PlanDigest = null)
{
    public static ChallengeBinding ForSignIn(string user) => new(user, null, "sign-in");

    public static ChallengeBinding ForTotpEnrollment(CurrentUser user) => new(user.Name, user.Session, "add-totp");

    public static ChallengeBinding ForPasskeyEnrollment(CurrentUser user) =>
        new(user.Name, user.Session, "add-passkey");

    public static ChallengeBinding ForApproval(CurrentUser user, string approvalId, string planDigest) =>
        new(user.Name, user.Session, $"approve {approvalId}", planDigest);
}
