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

        var metric = ParseMetric(subject);
        if (metric is null)
        {
            return null;
        }

        var arguments = new JsonObject { ["target"] = FormatTarget(subject), ["metric"] = metric };
        if (range is not null)
        {
            arguments["range"] = range;
        }

        return QueryContext.BuildRead("get_metrics_history", Topic.History, subject, arguments);
    }

    private string? ParseMetric(Mention subject)
    {
        if (context.Input.HasAny("disk") && context.Input.HasAny("writes", "write", "written"))
        {
            return "disk_write";
        }

        if (context.Input.HasAny("disk") && context.Input.HasAny("reads", "read"))
        {
            return "disk_read";
        }

        if (context.Input.HasAny("cpu", "processor", "load"))
        {
            return "cpu";
        }

        if (context.Input.HasAny("memory", "ram"))
        {
            return "memory";
        }

        if (context.Input.HasAny("disk", "space", "storage", "usage", "full"))
        {
            return (subject.Storage is null || subject.Guest is not null) && context.Input.HasPhrase("cpu usage")
                ? "cpu"
                : "disk";
        }

        if (context.Input.HasAny("network", "traffic", "bandwidth"))
        {
            return context.Input.HasAny("out", "outgoing", "outbound", "egress", "upload", "sent")
                ? "net_out"
                : "net_in";
        }

        return subject.Storage is not null && subject.Guest is null && subject.Node is null ? "disk" : null;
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
