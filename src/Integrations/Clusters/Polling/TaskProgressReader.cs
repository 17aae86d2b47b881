using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>
/// The progress of a running task: the latest line of its log, and the percentage if that line has one.
/// </summary>
public sealed record TaskProgress(string Cluster, string Upid, double? Percent, string Line);

/// <summary>Reads the logs of running tasks one page at a time, using spare calls of the polling budget.</summary>
internal sealed partial class TaskProgressReader(LiveCluster cluster, ProxmoxClient client)
{
    private const int PageSize = 200;
    private const int MaxLineLength = 300;

    private readonly Dictionary<string, int> _lastLineNumbers = new(StringComparer.Ordinal);

    /// <param name="maxTasks">The maximum number of logs to read. Each takes one call, or two on its first read.</param>
    /// <param name="cancellationToken">Cancels the reads.</param>
    public async Task ReadAsync(int maxTasks, CancellationToken cancellationToken)
    {
        var running = cluster
            .Current.View.Tasks.Where(t => t.State is TaskState.Running)
            .OrderByDescending(t => t.StartedAt)
            .ToList();
        foreach (var finished in _lastLineNumbers.Keys.Except(running.Select(t => t.Upid)).ToList())
        {
            _lastLineNumbers.Remove(finished);
        }

        var latestLines = await Task.WhenAll(
            running.Take(maxTasks).Select(task => ReadLatestLineAsync(task.Upid, cancellationToken))
        );
        foreach (var (upid, line) in latestLines)
        {
            if (line is null)
            {
                continue;
            }

            _lastLineNumbers[upid] = (int)Math.Min(line.N, int.MaxValue);
            var text = SanitizeLine(line.T ?? "");
            cluster.PublishTaskProgress(new TaskProgress(cluster.Key, upid, ParsePercent(text), text));
        }
    }

    /// <summary>
    /// Returns the latest line if it is new. Also returns null if the log cannot be read, for example on a hung node.
    /// </summary>
    private async Task<(string Upid, TaskLogLine? Line)> ReadLatestLineAsync(
        string upid,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var lines = _lastLineNumbers.TryGetValue(upid, out var start)
                ? await client.GetTaskLogAsync(Upid.Parse(upid), start, PageSize, cancellationToken)
                : await client.GetTaskLogTailAsync(Upid.Parse(upid), 1, cancellationToken);
            return (upid, lines is [.., { T: not "no content" } last] ? last : null);
        }
        catch (ProxmoxException)
        {
            return (upid, null);
        }
    }

    /// <summary>Logs contain control characters such as backspaces.</summary>
    private static string SanitizeLine(string line)
    {
        var clean = string.Concat(line.Where(c => !char.IsControl(c))).Trim();
        return ShortText.Cut(clean, MaxLineLength);
    }

    internal static double? ParsePercent(string line) =>
        PercentPattern().Match(line) is { Success: true } match
        && double.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) is <= 100 and var percent
            ? percent
            : null;

    [GeneratedRegex(@"(?<![\d.])(\d{1,3}(?:\.\d+)?)\s?%")]
    private static partial Regex PercentPattern();
}
