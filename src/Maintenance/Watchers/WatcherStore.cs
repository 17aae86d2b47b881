using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>A watcher as the main instance stores it.</summary>
/// <param name="Id">Changes when the watcher is paired again.</param>
/// <param name="Name">The unique display name.</param>
/// <param name="CredentialHash">The SHA-256 hash of its credential, in hexadecimal.</param>
/// <param name="PairedAt">When the pairing code was redeemed.</param>
/// <param name="TokenIds">The IDs of its Proxmox API tokens by cluster key. Their secrets are not stored.</param>
/// <param name="SilentSince">Set while it is reported as silent, so that a restart does not end that problem.</param>
internal sealed record PairedWatcher(
    Guid Id,
    string Name,
    string CredentialHash,
    DateTimeOffset PairedAt,
    IReadOnlyDictionary<string, string> TokenIds,
    DateTimeOffset? SilentSince
);

/// <summary>
/// Stores the paired watchers. They are in a file of their own, so that a watcher is still recognized, and learns the
/// cause, while the database is unavailable.
/// </summary>
internal sealed class WatcherStore(SecretProtector protector) : SecretFiles(protector, "watchers", "secret")
{
    private const string Name = "paired";

    private readonly Lock _lock = new();
    private IReadOnlyList<PairedWatcher>? _watchers;

    public event Action? Changed;

    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
    public IReadOnlyList<PairedWatcher> List()
    {
        lock (_lock)
        {
            return _watchers ??= Load();
        }
    }

    /// <exception cref="IOException">The file cannot be read or written; nothing was changed.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be opened; nothing was changed.</exception>
    public void Update(Func<IReadOnlyList<PairedWatcher>, IEnumerable<PairedWatcher>> change)
    {
        lock (_lock)
        {
            List<PairedWatcher> next = [.. change(List())];
            Write(Name, JsonSerializer.Serialize(next, WatchersJson.Default.ListPairedWatcher));
            _watchers = next;
        }

        Changed?.Invoke();
    }

    public void SetSilentSince(Guid id, DateTimeOffset? since) =>
        Update(all => all.Select(watcher => watcher.Id == id ? watcher with { SilentSince = since } : watcher));

    private List<PairedWatcher> Load()
    {
        try
        {
            return Exists(Name)
                ? JsonSerializer.Deserialize(Read(Name), WatchersJson.Default.ListPairedWatcher) ?? []
                : [];
        }
        catch (JsonException e)
        {
            throw new IOException($"{GetPath(Name)} is damaged. Delete it, and pair the watchers again.", e);
        }
    }
}
