using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Server.Ssh;

namespace Jarvis.Server.SmartHome;

/// <summary>A device that a node has spoken with.</summary>
public sealed record Neighbour(string Address, string? Mac, string Interface, bool Answers);

/// <summary>Looks for phones in the network of a node. They sleep: one that answered a few minutes ago is still there.</summary>
internal sealed class Phones(SshHosts hosts, SshCommands commands, TimeProvider time)
{
    private const int AtOnce = 4;
    private const int NoSuchProgram = 127;
    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Sleeps = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<string, DateTimeOffset> _seen = new(StringComparer.Ordinal);
    private DateTimeOffset? _since;
    private DateTimeOffset _looked;

    /// <summary>Why the node could not look; null when it could.</summary>
    public string? Trouble { get; private set; }

    /// <summary>All that the table of a node's neighbours holds.</summary>
    public static RemoteCommand Neighbours { get; } = new("ip", "-j", "neigh", "show");

    /// <exception cref="JsonException">It is no such table.</exception>
    public static IReadOnlyList<Neighbour> Read(string output) =>
        [
            .. from row in JsonElement.Parse(string.IsNullOrWhiteSpace(output) ? "[]" : output).EnumerateArray()
            let state = row.TryGetProperty("state", out var states) ? states.ToString() : ""
            where
                !state.Contains("FAILED", StringComparison.Ordinal)
                && !state.Contains("INCOMPLETE", StringComparison.Ordinal)
            select new Neighbour(
                row.GetProperty("dst").GetString()!,
                row.TryGetProperty("lladdr", out var mac) ? mac.GetString() : null,
                row.GetProperty("dev").GetString()!,
                state.Contains("REACHABLE", StringComparison.Ordinal)
            ),
        ];

    /// <summary>Null while nobody can know.</summary>
    public bool? IsThere(string phone)
    {
        var now = time.GetUtcNow();
        return _seen.TryGetValue(phone, out var seen) && now - seen < Sleeps ? true
            : _since is { } since && now - since >= Sleeps ? false
            : null;
    }

    /// <summary>Looks once a minute, and no more often.</summary>
    public async Task LookAsync(PresenceSettings settings, CancellationToken cancellationToken)
    {
        var phones = settings.People.Select(p => p.Phone).OfType<string>().Distinct().ToList();
        var now = time.GetUtcNow();
        if (now - _looked < Every)
        {
            return;
        }

        _looked = now;
        if (phones.Count == 0 || settings is not { Cluster: { } cluster, Node: { } node })
        {
            (_since, Trouble) = (null, phones.Count == 0 ? null : "No node is chosen that looks for phones.");
            return;
        }

        try
        {
            var host = hosts.Get(cluster, node);
            await Parallel.ForEachAsync(
                phones,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken },
                async (phone, stop) =>
                {
                    var said = await commands.RunAsync(host, new("ping", "-c", "1", "-W", "1", phone), stop);
                    if (said.ExitCode is NoSuchProgram)
                    {
                        throw new SshFailedException(
                            SshTrouble.Refused,
                            $"{node} has no ping; install iputils-ping there."
                        );
                    }

                    if (said.ExitCode == 0)
                    {
                        _seen[phone] = time.GetUtcNow();
                    }
                }
            );
            // What sleeps too deeply for a ping mostly still tells its address.
            var table = await commands.RunAsync(host, Neighbours, cancellationToken);
            foreach (var one in Read(table.Output).Where(n => n.Answers && phones.Contains(n.Address)))
            {
                _seen[one.Address] = time.GetUtcNow();
            }

            _since ??= now;
            Trouble = null;
        }
        catch (Exception e)
            when (e is SshFailedException or JsonException || e is IOException or UnauthorizedAccessException)
        {
            (_since, Trouble) = (null, e.Message);
        }
    }
}
