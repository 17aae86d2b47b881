using System.Globalization;
using Jarvis.Simulator.Api;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Faults;

/// <summary>
/// Applies the transport faults (slow, errors, truncate, garble, reset) and makes hung or partitioned nodes
/// unreachable.
/// </summary>
internal sealed class TransportFaults(VirtualCluster cluster, TimeProvider clock)
{
    private readonly Random random = new(cluster.Seed);
    private readonly Dictionary<string, int> callCounts = new(StringComparer.Ordinal);

    /// <summary>The faults that affect one request.</summary>
    public readonly record struct Effects(PveException? Error, bool Reset, bool Truncate, bool Garbled, int Seed)
    {
        public int? GetTruncatedLength(PveResponse response) => Truncate ? Math.Max(1, response.Body.Length / 2) : null;

        public PveResponse Garble(PveResponse response)
        {
            if (!Garbled || response.Body.Length == 0)
            {
                return response;
            }

            var bytes = response.Body.ToArray();
            var noise = new Random(Seed);
            for (var i = 0; i < Math.Max(1, bytes.Length / 16); i++)
            {
                bytes[noise.Next(bytes.Length)] = (byte)noise.Next(32, 127);
            }

            bytes[0] = (byte)'<';
            return response.WithBody(bytes);
        }
    }

    public async Task<Effects> ApplyAsync(string localNode, string path, CancellationToken cancellationToken)
    {
        var delay = TimeSpan.Zero;
        var effects = default(Effects);
        bool hung;
        lock (random)
        {
            using var scope = cluster.SyncRoot.EnterScope();
            hung = cluster.Nodes[localNode].Power == NodePower.Hung;
            foreach (var fault in cluster.Faults.Active)
            {
                if (
                    fault.Kind is not ("slow" or "errors" or "truncate" or "garble" or "reset")
                    || !ShouldTrigger(fault, localNode, path)
                )
                {
                    continue;
                }

                effects = fault.Kind switch
                {
                    "errors" => effects with { Error = CreateError((int)FaultKind.GetNumber(fault, "status", 500)) },
                    "truncate" => effects with { Truncate = true },
                    "garble" => effects with { Garbled = true, Seed = random.Next() },
                    "reset" => effects with { Reset = true },
                    _ => effects,
                };
                delay +=
                    fault.Kind == "slow"
                        ? TimeSpan.FromSeconds(FaultKind.GetNumber(fault, "seconds", 5))
                        : TimeSpan.Zero;
            }
        }

        await Task.Delay(hung ? Timeout.InfiniteTimeSpan : delay, clock, cancellationToken);
        return effects;
    }

    /// <summary>Throws a 595 if a network partition separates the two nodes.</summary>
    public void RequireReachable(string from, string to)
    {
        if (cluster.Faults.IsPartitioned(from) != cluster.Faults.IsPartitioned(to))
        {
            throw new PveException(595, "No route to host");
        }
    }

    private bool ShouldTrigger(Fault fault, string localNode, string path)
    {
        if (
            (
                fault.Target != "*"
                && fault.Target != localNode
                && !path.StartsWith($"/nodes/{fault.Target}/", StringComparison.Ordinal)
            ) || !path.StartsWith(fault.Parameters.GetValueOrDefault("path", ""), StringComparison.Ordinal)
        )
        {
            return false;
        }

        var call = callCounts[fault.Id] = callCounts.GetValueOrDefault(fault.Id) + 1;
        return fault.Parameters.TryGetValue("nth", out var nth)
            ? call % int.Parse(nth, CultureInfo.InvariantCulture) == 0
            : random.NextDouble() < FaultKind.GetNumber(fault, "probability", 1);
    }

    private static PveException CreateError(int status) =>
        new(
            status,
            status switch
            {
                401 => "authentication failure",
                403 => "Permission check failed",
                500 => "got timeout",
                503 => "Service Unavailable",
                595 => "Connection refused",
                596 => "Connection timed out",
                _ => "unexpected failure",
            }
        );
}
