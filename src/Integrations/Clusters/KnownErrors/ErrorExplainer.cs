using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Applies the catalog to the tasks of a cluster, and completes the fixes of its entries.</summary>
internal sealed partial class ErrorExplainer(ErrorCatalog catalog, Lazy<ToolCatalogue> tools)
{
    [Limit("Last lines of a task log that are searched for known errors")]
    public const int MaxLogLines = 20_000;
    private const string LastLinePrefix = "TASK ERROR: ";

    /// <summary>Returns the guest of a task. The numeric target of a Ceph task is an OSD.</summary>
    public static GuestView? FindGuest(LiveCluster cluster, string taskType, string target) =>
        !taskType.StartsWith("ceph", StringComparison.Ordinal)
        && int.TryParse(target, CultureInfo.InvariantCulture, out var vmid)
        && cluster.Current.Guest(vmid) is { Missing: false } guest
            ? guest
            : null;

    /// <summary>Returns the VMIDs whose backups the log of a backup job reports as failed.</summary>
    public static async Task<List<string>> ListFailedBackupsAsync(ProxmoxClient client, Upid task) =>
        [
            .. (await ReadLogAsync(client, task, []))
                .Select(line => FailedGuest().Match(line.T ?? "").Groups["vmid"].Value)
                .Where(vmid => vmid.Length > 0)
                .Distinct(),
        ];

    public ErrorExplanation? Explain(Upid task, string exitStatus, IEnumerable<string> log)
    {
        List<string> lines = [.. log];
        if (!lines.Exists(line => line.StartsWith(LastLinePrefix, StringComparison.Ordinal)))
        {
            lines.Add(LastLinePrefix + exitStatus);
        }

        return catalog.ExplainTask(task.Type, lines);
    }

    /// <summary>Returns null unless the task failed. Reads the whole log if the page is only a part of it.</summary>
    public async Task<TaskExplanation?> ExplainPageAsync(
        LiveCluster cluster,
        ProxmoxClient client,
        Upid task,
        string? exitStatus,
        IReadOnlyList<TaskLogLine> page
    )
    {
        if (exitStatus is null || TaskResult.OutcomeOf(exitStatus) is not TaskOutcome.Error)
        {
            return null;
        }

        var isWholeLog =
            page.Count > 0
            && page[0].N == 1
            && page[^1].T?.StartsWith(LastLinePrefix, StringComparison.Ordinal) is true;
        var log = isWholeLog ? page : await ReadLogAsync(client, task, page);
        if (Explain(task, exitStatus, log.Select(line => line.T ?? "")) is not { } explanation)
        {
            return null;
        }

        // A backup job has no guest of its own.
        var target = task.Id.Length > 0 ? task.Id : FailedGuest().Match(explanation.Line).Groups["vmid"].Value;
        var guest = FindGuest(cluster, task.Type, target);
        // A task that has left the cluster's short list has no known end.
        var listed = cluster.Current.View.Tasks.FirstOrDefault(other => other.Upid == task.ToString());
        var failedAt = listed?.EndedAt ?? task.StartTime;
        var isSettled = TaskSettlement.IsSettled(cluster, task.Type, task.Id, task.Node, failedAt);
        var fix = isSettled ? null : CreateOffer(explanation.Fix, guest, task.Node);
        return new(explanation.Title, explanation.Cause, explanation.NextStep, explanation.Line, fix)
        {
            Command = explanation.CreateCommand(guest?.Vmid, task.Node),
        };
    }

    /// <summary>Fills in the guest or the node. Returns null if the tool cannot be called with what is known.</summary>
    public OfferedFix? CreateOffer(ErrorFix? fix, GuestView? guest, string node)
    {
        if (fix is null || tools.Value.Find(fix.Tool) is not { } tool || FixValidator.FindError(fix, tool) is not null)
        {
            return null;
        }

        var arguments = fix.Arguments.DeepClone().AsObject();
        var accepted = FixValidator.GetArguments(tool);
        var description = ToolTitles.Format(tool.Name);
        if (guest is not null && accepted.Contains("guest") && arguments.TryAdd("guest", guest.Vmid))
        {
            var namesGuest = tool.Name.Split('_')[^1] is "guest" or "vm" or "container";
            description += $" {(namesGuest ? "" : "for ")}{guest.DisplayName}";
        }
        else if (accepted.Contains("node") && arguments.TryAdd("node", node))
        {
            description += $" on {node}";
        }

        return FixValidator.GetRequiredArguments(tool).TrueForAll(arguments.ContainsKey)
            ? new(tool.Name, arguments.ToJsonString(), description)
            : null;
    }

    private static async Task<IReadOnlyList<TaskLogLine>> ReadLogAsync(
        ProxmoxClient client,
        Upid task,
        IReadOnlyList<TaskLogLine> fallback
    )
    {
        try
        {
            return await client.GetTaskLogTailAsync(task, MaxLogLines, CancellationToken.None);
        }
        catch (ProxmoxException)
        {
            return fallback;
        }
    }

    [GeneratedRegex("Backup of (?:VM|CT) (?<vmid>[0-9]+) failed")]
    private static partial Regex FailedGuest();
}
