using System.Collections.Concurrent;
using System.Text.Json;
using Jarvis.Server.Agent;
using Jarvis.Server.Cluster;
using Jarvis.Server.Events;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Monitoring;

/// <summary>How a cluster was found on a round.</summary>
public sealed record RoundReport
{
    public required string Cluster { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>How many findings are open, and how many alerts.</summary>
    public required int Findings { get; init; }
    public required int Alerts { get; init; }

    /// <summary>What matters most, in a few sentences.</summary>
    public required string Words { get; init; }

    /// <summary>The model that wrote them; null when they were put together by code.</summary>
    public string? Model { get; init; }

    /// <summary>What that cost, in millionths of a US dollar.</summary>
    public long CostMicros { get; init; }
}

/// <summary>Sums each round up, by a model where one is set up, and keeps that as an event.</summary>
internal sealed class RoundReports(
    EventLog events,
    AlertBook alerts,
    IHealthSource health,
    ShortWords model,
    IOptions<MonitoringOptions> options,
    TimeProvider time
)
{
    private const string Type = "round.made";
    private const int MostTold = 3;
    private const int MostFacts = 40;

    private const string Order =
        "These are findings of a routine look at a Proxmox VE cluster, the most important first, and what is wrong there now. Tell its operator in two or three short plain sentences what to see to first and why, and what can wait. Add nothing that is not among the facts.";

    /// <summary>What a model was told of each cluster last, and what it made of that.</summary>
    private readonly ConcurrentDictionary<string, (string Facts, Worded Said)> _said = new(StringComparer.Ordinal);

    /// <exception cref="NoMemoryException">It could not be remembered.</exception>
    public async Task WriteAsync(
        LiveCluster cluster,
        IReadOnlyList<Finding> findings,
        CancellationToken cancellationToken
    )
    {
        var active = alerts
            .Active.Where(a => a.Cluster == cluster.Key && a.Cause is null)
            .OrderByDescending(a => a.Severity)
            .ThenBy(a => a.Id, StringComparer.Ordinal)
            .ToList();
        var plain = new RoundReport
        {
            Cluster = cluster.Key,
            At = time.GetUtcNow(),
            Findings = findings.Count,
            Alerts = active.Count,
            Words = InWords(findings, active, health.GetHealth(cluster).State),
        };
        string[] facts =
        [
            .. active.Select(a => $"Wrong now ({a.Severity}): {a.Summary}"),
            .. findings.Select(f =>
                $"Found: {f.Summary} {string.Join("; ", f.Why.Select(w => $"{w.What}: {w.Seen}"))}"
            ),
        ];
        var all = string.Join('\n', facts.Take(MostFacts));
        // What is as it was need not be paid for again.
        var worded =
            facts.Length == 0 || !options.Value.SummariseByModel ? null
            : _said.GetValueOrDefault(cluster.Key) is var (of, said) && of == all ? said with { CostMicros = 0 }
            : await model.OfAsync(Order, $"round {cluster.Key}", all, cancellationToken);
        if (worded is not null)
        {
            _said[cluster.Key] = (all, worded);
        }

        var report = worded is null
            ? plain
            : plain with
            {
                Words = worded.Text,
                Model = worded.Model,
                CostMicros = worded.CostMicros,
            };
        try
        {
            await events.AppendAsync(
                new()
                {
                    Type = Type,
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Cluster = cluster.Key,
                    Summary = $"A round through {cluster.Entry.Name}: {plain.Words}",
                    Data = JsonSerializer.SerializeToElement(report, MonitoringJson.Default.RoundReport),
                },
                cancellationToken
            );
        }
        catch (EventLogUnavailableException e)
        {
            throw new NoMemoryException(e.Message, e);
        }
    }

    /// <summary>The last report of a cluster; null when there is none, or it cannot be read now.</summary>
    public async Task<RoundReport?> LastAsync(string cluster, CancellationToken cancellationToken)
    {
        try
        {
            var page = await events.ReadAsync(
                new()
                {
                    Type = Type,
                    Cluster = cluster,
                    Limit = 1,
                },
                cancellationToken
            );
            return page.Items is [{ What.Data: { } data }]
                ? data.Deserialize(MonitoringJson.Default.RoundReport)
                : null;
        }
        catch (Exception e) when (e is EventLogUnavailableException or JsonException)
        {
            return null;
        }
    }

    private static string InWords(IReadOnlyList<Finding> findings, List<Alert> active, HealthState state)
    {
        if (findings.Count + active.Count == 0)
        {
            return state.Level is HealthLevel.Healthy
                ? "No findings and no open alerts."
                : $"No findings. {state.Summary}";
        }

        IReadOnlyList<string> all = [.. active.Select(a => a.Summary), .. findings.Select(f => f.Summary)];
        return $"{string.Join(' ', all.Take(MostTold))}{(all.Count > MostTold ? $" And {all.Count - MostTold} more." : "")}";
    }
}
