using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Home;

/// <summary>An entry in a node's neighbor (ARP) table.</summary>
public sealed record Neighbor(string Address, string? Mac, string Interface, bool Answers);

/// <summary>
/// Detects phones on a node's network. Phones sleep, so one that responded within the last few minutes counts as
/// present.
/// </summary>
internal sealed class PhoneScanner(SshHostResolver hosts, SshCommandRunner commands, TimeProvider time)
{
    private const int MaxParallelPings = 4;
    private const int CommandNotFoundExitCode = 127;

    [Limit("Time between two probes of a phone")]
    private static readonly TimeSpan ScanInterval = TimeSpan.FromMinutes(1);

    [Limit("Time for which a phone that does not answer still counts as present")]
    private static readonly TimeSpan AbsenceTimeout = TimeSpan.FromMinutes(5);
    private readonly ConcurrentDictionary<string, DateTimeOffset> _lastSeen = new(StringComparer.Ordinal);
    private DateTimeOffset? _scanningSince;
    private DateTimeOffset _lastScanAt;

    /// <summary>Why the last scan failed; null if it succeeded.</summary>
    public string? Error { get; private set; }

    /// <summary>The command that lists a node's neighbor table.</summary>
    public static RemoteCommand NeighborTableCommand { get; } = new("ip", "-j", "neigh", "show");

    /// <exception cref="JsonException">The output is not a neighbor table.</exception>
    public static IReadOnlyList<Neighbor> ParseNeighbors(string output) =>
        [
            .. from row in JsonElement.Parse(string.IsNullOrWhiteSpace(output) ? "[]" : output).EnumerateArray()
            let state = row.TryGetProperty("state", out var states) ? states.ToString() : ""
            where
                !state.Contains("FAILED", StringComparison.Ordinal)
                && !state.Contains("INCOMPLETE", StringComparison.Ordinal)
            select new Neighbor(
                row.GetProperty("dst").GetString()!,
                row.TryGetProperty("lladdr", out var mac) ? mac.GetString() : null,
                row.GetProperty("dev").GetString()!,
                state.Contains("REACHABLE", StringComparison.Ordinal)
            ),
        ];

    /// <summary>Returns null until scanning has run long enough to tell.</summary>
    public bool? IsPresent(string phone)
    {
        var now = time.GetUtcNow();
        if (_lastSeen.TryGetValue(phone, out var lastSeen) && now - lastSeen < AbsenceTimeout)
        {
            return true;
        }

        return _scanningSince is { } since && now - since >= AbsenceTimeout ? false : null;
    }

    /// <summary>Scans for the phones, once a minute.</summary>
    public async Task ScanAsync(PresenceSettings settings, CancellationToken cancellationToken)
    {
        var phones = settings.People.Select(p => p.Phone).OfType<string>().Distinct().ToList();
        var now = time.GetUtcNow();
        if (!TickSchedule.IsDue(now - _lastScanAt, ScanInterval, PresenceTracker.UpdateInterval))
        {
            return;
        }

        _lastScanAt = now;
        if (phones.Count == 0 || settings is not { Cluster: { } cluster, Node: { } node })
        {
            _scanningSince = null;
            Error = phones.Count == 0 ? null : "No node is selected to check for phones.";
            return;
        }

        try
        {
            var host = hosts.Get(cluster, node);
            await Parallel.ForEachAsync(
                phones,
                new ParallelOptions
                {
                    MaxDegreeOfParallelism = MaxParallelPings,
                    CancellationToken = cancellationToken,
                },
                async (phone, cancellationToken) =>
                {
                    var ping = await commands.RunAsync(
                        host,
                        new("ping", "-c", "1", "-W", "1", phone),
                        cancellationToken
                    );
                    if (ping.ExitCode is CommandNotFoundExitCode)
                    {
                        throw new SshFailedException(
                            SshErrorKind.Refused,
                            $"ping is not installed on {node}. Install iputils-ping."
                        );
                    }

                    if (ping.ExitCode == 0)
                    {
                        _lastSeen[phone] = time.GetUtcNow();
                    }
                }
            );
            // A sleeping phone that ignores pings usually still answers ARP requests.
            var table = await commands.RunAsync(host, NeighborTableCommand, cancellationToken);
            foreach (var neighbor in ParseNeighbors(table.Output).Where(n => n.Answers && phones.Contains(n.Address)))
            {
                _lastSeen[neighbor.Address] = time.GetUtcNow();
            }

            _scanningSince ??= now;
            Error = null;
        }
        catch (Exception e)
            when (e is SshFailedException or JsonException || e is IOException or UnauthorizedAccessException)
        {
            _scanningSince = null;
            Error = e.Message;
        }
    }
}
