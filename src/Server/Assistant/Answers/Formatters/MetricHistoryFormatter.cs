using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the history of a metric.</summary>
internal sealed class MetricHistoryFormatter(Intent.ToolCalls intent)
{
    public string DescribeMetricHistory(JsonElement result)
    {
        var name = intent.Target?.Called ?? result.ReadString("target");
        var range = result.ReadString("range");
        var metric = intent.Requests[0].Arguments["metric"]?.ToString();
        var metricName = metric switch
        {
            "cpu" => "CPU usage",
            "memory" => "memory usage",
            "disk" => "disk usage",
            "net_in" => "incoming traffic",
            "net_out" => "outgoing traffic",
            "disk_read" => "disk read rate",
            _ => "disk write rate",
        };
        string FormatValue(string field) =>
            result.ReadNumber(field) is not { } value
                ? "unknown"
                : metric switch
                {
                    "cpu" => DisplayFormat.Percent(value),
                    "memory" or "disk" => Sizes.Format(value),
                    _ => $"{Sizes.Format(value)}/s",
                };
        if (result.ReadNumber("points") is null or 0)
        {
            return $"There is no data on the {metricName} of {name} for the last {range}.";
        }

        return $"{DescribeStorageForecast(result, name)}Over the last {range} the {metricName} of {name} was {FormatValue("mean")} on average, "
            + $"between {FormatValue("minimum")} and {FormatValue("maximum")}; now it is "
            + $"{FormatValue("latest")}{(result.ReadString("trend") is { } trend and not "unclear" ? $" and {trend}" : "")}.";
    }

    // For a storage, the answer starts with a forecast of when it will be full.
    private string DescribeStorageForecast(JsonElement result, string? name)
    {
        if (intent.Target is not { Guest: null, Storage.Total: { } total })
        {
            return "";
        }

        return
            result.ReadString("trend") is "rising"
            && result.ReadNumber("changePerHour") is > 0 and var change
            && result.ReadNumber("latest") is { } latest
            && (total - latest) / change is > 0 and < 87_600 and var hours
            ? $"At this rate, {name} will be full in {Durations.Format(TimeSpan.FromHours(hours))}. "
            : $"{name} is not filling up. ";
    }
}
