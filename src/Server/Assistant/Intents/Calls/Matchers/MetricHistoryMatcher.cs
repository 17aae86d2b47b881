using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about usage over time, and storage forecasts.</summary>
internal sealed class MetricHistoryMatcher(QueryContext context)
{
    private static readonly string[] HistoryWords = WordLists.Get("history-words");

    public Intent.ToolCalls? MatchMetricHistory()
    {
        var subject = context.Guest ?? context.Node ?? context.Storage;
        var range = QuantityParser.ParseMetricRange(context.Input);
        var isForecast =
            (
                context.Input.HasPhrase("when will", "how long until", "how soon", "run out", "running out", "fill up")
                || context.Storage is not null && context.Input.HasAny("growing", "growth")
            ) && subject?.Guest is null;
        if (
            subject is null
            || range is null
                && !isForecast
                && (context.Input.HasPhrase("load average") || !context.Input.HasAny(HistoryWords))
        )
        {
            return null;
        }

        // A local storage fills up at a different rate on each node.
        if (
            isForecast
            && context.Clusters.SelectMany(c => c.Storages).Count(s => !s.Missing && s.Name == subject.Storage?.Name)
                > 1
        )
        {
            return context.Input.HasPhrase("running out") ? null : ForecastOnEachNode(subject);
        }

        if (isForecast)
        {
            range ??= "month";
        }

        var metrics = ListMetrics(subject).Take(context.Input.HasAny("and") ? int.MaxValue : 1);
        var reads = metrics.Select(metric => BuildRead(subject, metric, range)).ToList();
        return reads.Count > 1 ? ReadCandidates.Combine(reads) : reads.FirstOrDefault();
    }

    private static Intent.ToolCalls BuildRead(Mention subject, string metric, string? range)
    {
        var arguments = new JsonObject { ["target"] = FormatTarget(subject), ["metric"] = metric };
        if (range is not null)
        {
            arguments["range"] = range;
        }

        return QueryContext.BuildRead("get_metrics_history", Topic.History, subject, arguments);
    }

    /// <summary>Returns the metrics that the message names, the most specific first.</summary>
    private List<string> ListMetrics(Mention subject)
    {
        var input = context.Input;
        List<string> metrics = [];
        AddIf(input.HasAny("disk") && input.HasAny("writes", "write", "written"), "disk_write");
        AddIf(input.HasAny("disk") && input.HasAny("reads", "read"), "disk_read");
        var namesDiskRate = metrics.Count > 0;
        AddIf(input.HasAny("cpu", "processor", "load"), "cpu");
        AddIf(input.HasAny("memory", "ram"), "memory");
        AddIf(!namesDiskRate && input.HasAny("disk", "space", "storage", "full"), "disk");
        AddIf(
            input.HasAny("network", "traffic", "bandwidth"),
            input.HasAny("out", "outgoing", "outbound", "egress", "upload", "sent") ? "net_out" : "net_in"
        );
        var isStorage = subject is { Storage: not null, Guest: null, Node: null };
        AddIf(metrics.Count == 0 && (isStorage || input.HasAny("usage")), "disk");
        return metrics;

        void AddIf(bool isNamed, string metric)
        {
            if (isNamed)
            {
                metrics.Add(metric);
            }
        }
    }

    private static string FormatTarget(Mention subject)
    {
        if (subject.Guest is { } guest)
        {
            return guest.Ref.ToString();
        }

        return subject.Node is { } node ? node.Ref.ToString() : ResourceRef.Storage(subject.Storage!.Id).ToString();
    }

    private Intent.ToolCalls? ForecastOnEachNode(Mention storage)
    {
        var parts = context
            .Clusters.Where(c => c.Key == storage.Cluster)
            .SelectMany(c => c.Storages)
            .Where(s => !s.Missing && s.Name == storage.Called)
            .Select(s =>
                QueryContext.BuildRead(
                    "get_metrics_history",
                    Topic.History,
                    storage with
                    {
                        Storage = s,
                    },
                    new()
                    {
                        ["target"] = s.Ref.ToString(),
                        ["metric"] = "disk",
                        ["range"] = "month",
                    }
                ) with
                {
                    Preamble = $"On {s.Node}:",
                }
            )
            .ToList();
        return parts.Count is 0 or > QueryContext.MaxTargets ? null : ReadCandidates.Combine(parts);
    }
}
