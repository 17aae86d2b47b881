using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Watchers;

/// <summary>
/// Pairs, recognizes and removes watchers. A pairing code and the Proxmox tokens that it hands over are only in memory.
/// </summary>
internal sealed class WatcherPairingService(
    WatcherStore store,
    WatcherPresence presence,
    WatcherTokenVerifier verifier,
    LiveClusters clusters,
    EventLog events,
    TimeProvider time,
    ServerCertificate? certificate = null
)
{
    [Limit("Paired watchers")]
    internal const int MaxWatchers = 8;

    private const int CodeLength = 32;
    private const int CredentialLength = 64;
    private const int TokenNameLength = 6;

    [Limit("Lifetime of the command that pairs a watcher")]
    private static readonly TimeSpan CodeLifetime = TimeSpan.FromMinutes(15);

    private readonly Lock _lock = new();
    private readonly List<PendingPairing> _pending = [];

    /// <summary>The server's built-in CA. Null if it uses a configured certificate or a reverse proxy.</summary>
    public AuthorityView? Authority => certificate?.Authority;

    /// <summary>The demo listens only on this machine.</summary>
    public IEnumerable<LiveCluster> WatchableClusters => clusters.All.Where(cluster => !cluster.Entry.IsDemo);

    /// <summary>Each call names another token, because Proxmox shows the secret of an existing one only once.</summary>
    public static IReadOnlyList<string> CreateTokenCommands() =>
        PrivilegeCatalog.CreateWatcherCommands(
            $"jarvis-watcher@pve!w{RandomNumberGenerator.GetHexString(TokenNameLength, lowercase: true)}"
        );

    /// <summary>Tests the tokens and creates a code. It replaces an earlier code for the same name.</summary>
    public async Task<Result<NewWatcherPairing, ApiError>> CreateCodeAsync(
        WatcherPairingRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        if (WatchProtocol.ParseAddress(request.Address) is not { } address)
        {
            return ApiError.BadRequest(
                "WATCHER_ADDRESS",
                "Enter the address at which the watcher reaches Jarvis as https://HOST:PORT, without a path."
            );
        }

        Dictionary<string, string> tokens = [];
        foreach (var (key, text) in request.Tokens.Where(entry => !string.IsNullOrWhiteSpace(entry.Value)))
        {
            if (WatchableClusters.FirstOrDefault(cluster => cluster.Key == key) is not { } cluster)
            {
                return ApiError.NotFound(
                    "CLUSTER_UNKNOWN",
                    $"No cluster that a watcher can poll has the key '{PlainText.Shown(key, 40)}'."
                );
            }

            var verified = await verifier.VerifyAsync(cluster, text, cancellationToken);
            if (verified.Error is { } error)
            {
                return error;
            }

            tokens[key] = verified.Value!;
        }

        var name = request.Name.Trim();
        var code = RandomNumberGenerator.GetHexString(CodeLength, lowercase: true);
        var expiresAt = time.GetUtcNow() + CodeLifetime;
        lock (_lock)
        {
            _pending.RemoveAll(pending => pending.ExpiresAt <= time.GetUtcNow() || IsSameName(pending.Name, name));
            var names = store.List().Select(watcher => watcher.Name).Concat(_pending.Select(pending => pending.Name));
            if (names.Append(name).Distinct(StringComparer.OrdinalIgnoreCase).Count() > MaxWatchers)
            {
                return ApiError.Conflict(
                    "WATCHER_LIMIT",
                    $"The limit of {MaxWatchers} watchers, including unused pairing commands, has been reached. "
                        + "Remove a watcher, or wait until a command has expired."
                );
            }

            _pending.Add(new(name, Hash(code), tokens, actor, expiresAt));
        }

        events.PostUserEvent(
            "watcher.code-created",
            Severity.Info,
            actor,
            $"{actor} created a pairing command for the watcher {name}"
        );
        string[] pin = Authority is { } authority
            ? ["--fingerprint", authority.Fingerprint.Replace(":", "", StringComparison.Ordinal)]
            : [];
        var arguments = ShellWords.Join([address.GetLeftPart(UriPartial.Authority), code, .. pin]);
        return new NewWatcherPairing(name, arguments, expiresAt);
    }

    /// <summary>Redeems a code once. The new watcher replaces one of the same name, whose credential stops working.</summary>
    /// <returns>Null if the code is unknown, used or expired.</returns>
    public WatcherPairResponse? Pair(string code, string? address)
    {
        var codeHash = Hash(code);
        var credential = RandomNumberGenerator.GetHexString(CredentialLength, lowercase: true);
        lock (_lock)
        {
            var now = time.GetUtcNow();
            _pending.RemoveAll(pending => pending.ExpiresAt <= now);
            if (_pending.Find(pending => pending.CodeHash == codeHash) is not { } pairing)
            {
                return null;
            }

            var replaced = store.List().FirstOrDefault(watcher => IsSameName(watcher.Name, pairing.Name));
            var tokenIds = pairing.Tokens.ToDictionary(token => token.Key, token => ApiToken.GetId(token.Value));
            var paired = new PairedWatcher(Guid.NewGuid(), pairing.Name, Hash(credential), now, tokenIds, null);
            store.Update(all => all.Where(watcher => watcher.Id != replaced?.Id).Append(paired));
            _pending.Remove(pairing);
            if (replaced is not null)
            {
                presence.Remove(replaced.Id);
            }

            events.PostUserEvent(
                "watcher.paired",
                Severity.Warning,
                pairing.Actor,
                $"{pairing.Actor} paired the watcher {pairing.Name} at {address}"
            );
            return new(pairing.Name, credential, pairing.Tokens);
        }
    }

    /// <summary>Returns null if no watcher has this credential.</summary>
    public PairedWatcher? Authenticate(string credential)
    {
        var hash = Hash(credential);
        return store.List().FirstOrDefault(watcher => watcher.CredentialHash == hash);
    }

    /// <summary>Revokes a watcher's credential. Returns false if no watcher has the ID.</summary>
    public bool Remove(Guid id, string actor)
    {
        if (store.List().FirstOrDefault(watcher => watcher.Id == id) is not { } removed)
        {
            return false;
        }

        store.Update(all => all.Where(watcher => watcher.Id != id));
        presence.Remove(id);
        events.PostUserEvent("watcher.removed", Severity.Warning, actor, $"{actor} removed the watcher {removed.Name}");
        return true;
    }

    private static bool IsSameName(string first, string second) =>
        first.Equals(second, StringComparison.OrdinalIgnoreCase);

    private static string Hash(string secret) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private sealed record PendingPairing(
        string Name,
        string CodeHash,
        IReadOnlyDictionary<string, string> Tokens,
        string Actor,
        DateTimeOffset ExpiresAt
    );
}
