using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Events;
using Microsoft.Extensions.Options;

namespace Jarvis.Monitoring.Problems;

/// <summary>The result of a health check of one cluster.</summary>
public sealed record HealthScanReport
{
    public required string Cluster { get; init; }
    public required DateTimeOffset At { get; init; }

    /// <summary>The number of open recommendations.</summary>
    public required int Recommendations { get; init; }
    public required int Alerts { get; init; }

    /// <summary>A summary of the most important points, in a few sentences.</summary>
    public required string Summary { get; init; }

    /// <summary>The language model that wrote the summary, or null if none was used.</summary>
    public string? Model { get; init; }

    /// <summary>Identifies the alerts and recommendations that the model summarized. For the monitor's own use.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Basis { get; init; }

    /// <summary>The cost of the summary, in millionths of a US dollar.</summary>
    public long CostMicros { get; init; }

    /// <summary>The configuration data that could not be read. The checks that need it did not run.</summary>
    public IReadOnlyList<UnreadAuditData> NotChecked
    {
        get;
        init => field = value ?? field;
    } = [];
}

/// <summary>
/// Summarizes each health check, with a language model if one is configured, and stores the report as an event.
/// </summary>
internal sealed class HealthScanReporter(
    EventLog events,
    AlertStore alerts,
    HealthSource health,
    LlmSummarizer summarizer,
    IOptions<MonitoringOptions> options,
    TimeProvider time
)
{
    private const string EventType = "round.made";
    private const int MaxSummarized = 3;
    private const int MaxFacts = 40;

    private const string Prompt =
        "These are the active alerts and the recommendations of a routine health check of a Proxmox VE "
        + "cluster, most important first. Tell the operator in two or three short, plain sentences what "
        + "to address first and why, and what can wait. Use only the given facts.";

    /// <summary>The last facts sent to the model for each cluster, and its summary of them.</summary>
    private readonly ConcurrentDictionary<string, (string Facts, LlmSummary Summary)> _lastSummaries = new(
        StringComparer.Ordinal
    );

    /// <exception cref="EventStoreUnavailableException">The report could not be stored.</exception>
    public async Task WriteAsync(
        LiveCluster cluster,
        IEnumerable<Recommendation> current,
        IReadOnlyList<UnreadAuditData> notChecked,
        CancellationToken cancellationToken
    )
    {
        var recommendations = SelectRecommendations(cluster, current);
        var active = ListAlerts(cluster);
        var baseReport = CreateReport(cluster, time.GetUtcNow(), recommendations, active, notChecked);
        string[] facts =
        [
            .. active.Select(a => $"Active alert ({a.Severity}): {a.Summary}"),
            .. recommendations.Select(f =>
                $"Recommendation: {f.Summary} {string.Join("; ", f.Evidence.Select(w => $"{w.Label}: {w.Value}"))}"
            ),
        ];
        var factText = string.Join('\n', facts.Take(MaxFacts));
        var summary =
            facts.Length > 0 && options.Value.SummariseByModel
                ? await GetModelSummaryAsync(cluster.Key, factText, cancellationToken)
                : null;
        if (summary is not null)
        {
            _lastSummaries[cluster.Key] = (factText, summary);
        }

        var report = summary is null
            ? baseReport
            : baseReport with
            {
                Summary = summary.Text,
                Model = summary.Model,
                CostMicros = summary.CostMicros,
                Basis = HashSubjects(recommendations, active),
            };
        try
        {
            await events.AppendAsync(
                new()
                {
                    Type = EventType,
                    Severity = Severity.Info,
                    Source = Source.Monitor,
                    Cluster = cluster.Key,
                    Summary = $"Health check of {cluster.Entry.Name}: {baseReport.Summary}",
                    Data = JsonSerializer.SerializeToElement(report, MonitoringJson.Default.HealthScanReport),
                },
                cancellationToken
            );
        }
        catch (EventLogUnavailableException e)
        {
            throw new EventStoreUnavailableException(e.Message, e);
        }
    }

    /// <summary>Returns a stored report with today's counts and text. A model's summary stays while its subjects do.</summary>
    public HealthScanReport Render(HealthScanReport stored, LiveCluster cluster, IEnumerable<Recommendation> current)
    {
        var recommendations = SelectRecommendations(cluster, current);
        var active = ListAlerts(cluster);
        return stored.Basis is { } basis && basis == HashSubjects(recommendations, active)
            ? stored with
            {
                Basis = null,
            }
            : CreateReport(cluster, stored.At, recommendations, active, stored.NotChecked);
    }

    private static List<Recommendation> SelectRecommendations(
        LiveCluster cluster,
        IEnumerable<Recommendation> current
    ) =>
        [
            .. current
                .Where(f => f.Cluster == cluster.Key && f.State is not RecommendationState.Dismissed)
                .OrderBy(f => f.Rank)
                .ThenBy(f => f.Id, StringComparer.Ordinal),
        ];

    /// <summary>An alert's summary has a measurement that keeps changing, so its name stands for it.</summary>
    private static string HashSubjects(List<Recommendation> recommendations, List<Alert> active)
    {
        var subjects = recommendations.Select(f => f.Summary).Concat(active.Select(a => $"{a.Id} {a.Name}"));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', subjects))));
    }

    private List<Alert> ListAlerts(LiveCluster cluster) =>
        [
            .. alerts
                .Active.Where(a => a.Cluster == cluster.Key && a.Cause is null)
                .OrderByDescending(a => a.Severity)
                .ThenBy(a => a.Id, StringComparer.Ordinal),
        ];

    private HealthScanReport CreateReport(
        LiveCluster cluster,
        DateTimeOffset at,
        List<Recommendation> recommendations,
        List<Alert> active,
        IReadOnlyList<UnreadAuditData> notChecked
    ) =>
        new()
        {
            Cluster = cluster.Key,
            At = at,
            Recommendations = recommendations.Count,
            Alerts = active.Count,
            Summary =
                Summarize(recommendations, active, health.GetHealth(cluster).State)
                + (notChecked.Count > 0 ? " Some checks could not run." : ""),
            NotChecked = notChecked,
        };

    /// <summary>Reuses the previous summary if the facts are unchanged, to avoid paying for it again.</summary>
    private async Task<LlmSummary?> GetModelSummaryAsync(
        string cluster,
        string facts,
        CancellationToken cancellationToken
    )
    {
        if (_lastSummaries.TryGetValue(cluster, out var previous) && previous.Facts == facts)
        {
            return previous.Summary with { CostMicros = 0 };
        }

        return await summarizer.SummarizeAsync(Prompt, $"round {cluster}", facts, cancellationToken);
    }

    /// <summary>Returns the cluster's latest report as it was stored, or null if there is none or it cannot be read.</summary>
    public async Task<HealthScanReport?> GetLatestAsync(string cluster, CancellationToken cancellationToken)
    {
        try
        {
            var page = await events.ReadAsync(
                new()
                {
                    Type = EventType,
                    Cluster = cluster,
                    Limit = 1,
                },
                cancellationToken
            );
            return page.Items is [{ Event.Data: { } data }]
                ? data.Deserialize(MonitoringJson.Default.HealthScanReport)
                : null;
        }
        catch (Exception e) when (e is EventLogUnavailableException or JsonException)
        {
            return null;
        }
    }

    private static string Summarize(List<Recommendation> recommendations, List<Alert> active, HealthState state)
    {
        if (recommendations.Count + active.Count == 0)
        {
            return state.Level is HealthLevel.Healthy
                ? "No recommendations and no open alerts."
                : $"No recommendations. {state.Summary}";
        }

        IReadOnlyList<string> summaries = [.. active.Select(a => a.Summary), .. recommendations.Select(f => f.Summary)];
        // An alert that ends with an error message from Proxmox has no period.
        var text = string.Join(' ', summaries.Take(MaxSummarized).Select(s => s.EndsWith('.') ? s : $"{s}."));
        return summaries.Count > MaxSummarized ? $"{text} And {summaries.Count - MaxSummarized} more." : text;
    }
}
