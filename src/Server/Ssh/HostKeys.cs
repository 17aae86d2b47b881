using System.Collections.Concurrent;
using Jarvis.Server.Events;
using Jarvis.Server.Persistence;

namespace Jarvis.Server.Ssh;

/// <summary>The key by which a host proves itself: its kind, and the fingerprint as <c>ssh-keygen -l</c> prints it.</summary>
public sealed record HostKey(string Kind, string Fingerprint);

/// <summary>A host key that an administrator has compared and accepted.</summary>
internal sealed record PinnedKey(HostKey Key, string By, DateTimeOffset At);

/// <summary>The host keys that administrators have accepted. No other is ever trusted, the first one of a host included.</summary>
internal sealed class HostKeys(AppDb db, EventLog events, TimeProvider time)
{
    internal const string Tables = """
        CREATE TABLE ssh_host_keys (
          cluster TEXT NOT NULL, node TEXT NOT NULL, kind TEXT NOT NULL, fingerprint TEXT NOT NULL, by TEXT NOT NULL, at INTEGER NOT NULL,
          PRIMARY KEY (cluster, node)) WITHOUT ROWID
        """;

    private readonly ConcurrentDictionary<(string Cluster, string Node), HostKey> _offered = new();

    public Task<PinnedKey?> FindAsync(SshHost host, CancellationToken cancellationToken) =>
        host.Own is { } own
            ? Task.FromResult<PinnedKey?>(new(own.Key, "the demo", time.GetUtcNow()))
            : db.ReadAsync(
                connection =>
                {
                    using var command = connection.CreateCommand();
                    command.CommandText =
                        "SELECT kind, fingerprint, by, at FROM ssh_host_keys WHERE cluster = $cluster AND node = $node";
                    command.Parameters.AddWithValue("$cluster", host.Cluster);
                    command.Parameters.AddWithValue("$node", host.Node);
                    using var row = command.ExecuteReader();
                    return row.Read()
                        ? new PinnedKey(
                            new(row.GetString(0), row.GetString(1)),
                            row.GetString(2),
                            DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3))
                        )
                        : null;
                },
                cancellationToken
            );

    /// <summary>The key that the host showed last and that nobody has accepted; null when there is none.</summary>
    public HostKey? Offered(SshHost host) => _offered.GetValueOrDefault((host.Cluster, host.Node));

    /// <summary>Whether what a host shows is what was accepted. Another key is told once, and loudly when there was one before.</summary>
    public bool IsTrusted(SshHost host, PinnedKey? pinned, HostKey shown)
    {
        var place = (host.Cluster, host.Node);
        if (pinned?.Key.Fingerprint == shown.Fingerprint)
        {
            _offered.TryRemove(place, out _);
            return true;
        }

        var before = _offered.GetValueOrDefault(place);
        _offered[place] = shown;
        if (pinned is not null && before != shown)
        {
            events.TryPost(
                new()
                {
                    Type = "ssh.host-key-changed",
                    Severity = Severity.Critical,
                    Source = Source.System,
                    Cluster = host.Cluster,
                    Node = host.Node,
                    Target = $"node/{host.Node}",
                    Summary =
                        $"{host.Node} shows another SSH host key than the accepted one: {shown.Fingerprint} instead of {pinned.Key.Fingerprint}. Nothing is run there. Either it was installed anew, or somebody stands between.",
                }
            );
        }

        return false;
    }

    public async Task AcceptAsync(SshHost host, HostKey key, string by, CancellationToken cancellationToken)
    {
        await db.WriteAsync(
            connection =>
            {
                using var command = connection.CreateCommand();
                command.CommandText =
                    "INSERT OR REPLACE INTO ssh_host_keys VALUES ($cluster, $node, $kind, $fingerprint, $by, $at)";
                command.Parameters.AddWithValue("$cluster", host.Cluster);
                command.Parameters.AddWithValue("$node", host.Node);
                command.Parameters.AddWithValue("$kind", key.Kind);
                command.Parameters.AddWithValue("$fingerprint", key.Fingerprint);
                command.Parameters.AddWithValue("$by", by);
                command.Parameters.AddWithValue("$at", time.GetUtcNow().ToUnixTimeMilliseconds());
                command.ExecuteNonQuery();
            },
            cancellationToken
        );
        _offered.TryRemove((host.Cluster, host.Node), out _);
        events.TryPost(
            new()
            {
                Type = "ssh.host-key-accepted",
                Severity = Severity.Warning,
                Source = Source.User,
                Actor = by,
                Cluster = host.Cluster,
                Node = host.Node,
                Target = $"node/{host.Node}",
                Summary = $"{by} accepted the SSH host key {key.Fingerprint} of {host.Node}",
            }
        );
    }
}
