using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>A part of a task's log, with the task's state from just before it was read.</summary>
internal sealed record TaskLogPart(
    LiveTaskStatus State,
    IReadOnlyList<TaskLogLine> Lines,
    TaskExplanation? Explanation
);

/// <summary>Reads a task's log for the route and the tool.</summary>
internal sealed class TaskLogQuery(ProxmoxClient client, LiveCluster cluster, ErrorExplainer explainer)
{
    /// <param name="task">The task.</param>
    /// <param name="start">The first line, or null for the end of the log. A later page has no explanation.</param>
    /// <param name="maxLines">The maximum number of lines.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public async Task<TaskLogPart> ReadAsync(Upid task, int? start, int maxLines, CancellationToken cancellationToken)
    {
        // Read the state before the log, or the last lines of a task that ends in between would be missing.
        var state = await client.GetTaskStateAsync(task, cancellationToken);
        var rows = start is { } from
            ? await client.GetTaskLogAsync(task, from, maxLines, cancellationToken)
            : await client.GetTaskLogTailAsync(task, maxLines, cancellationToken);
        var lines = rows.Where(row => !(row.N == 1 && row.T == "no content")).ToList();
        var explanation =
            start > 0 ? null : await explainer.ExplainPageAsync(cluster, client, task, state.ExitStatus, lines);
        return new(state, lines, explanation);
    }
}
