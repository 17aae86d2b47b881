using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>The plan of an undo, and the change that it reverts.</summary>
internal sealed record PreparedChangeUndo(Plan Plan, Guid ChangeId);

/// <summary>Builds the plans of a change and of its undo. It only reads the guest.</summary>
internal sealed class GuestChangePlanner(
    FileWritePlanner files,
    GuestChangeStore store,
    GuestScriptRunner scripts,
    ManagedSnapshotService restorePoints
)
{
    private const string NoSnapshotRisk = "A script's effects then cannot be reversed.";

    public static StepOutline Outline(GuestChangeRequest request, bool snapshot)
    {
        snapshot &= request.Script is not null;
        PlanBlock[] blocks = [.. request.Files.Select(PlanBlocks.ForArguments), .. PlanBlocks.ForCommands(request)];
        var hasFiles = request.Files.Count > 0;
        // The guest cannot be read yet, and an earlier step may add what prevents a snapshot, such as a bind mount.
        var condition = snapshot ? ", if the guest supports snapshots" : null;
        var undo = DescribeUndo(request, hasFiles, snapshot);
        return new()
        {
            Blocks = blocks,
            Changes = [.. ListRows(request, blocks, hasFiles)],
            Warnings = [.. ListWarnings(request)],
            WithoutSnapshot = !snapshot,
            Undo = undo is null ? null : undo + condition,
        };
    }

    public async Task<Plan> PlanAsync(
        GuestHandle handle,
        string title,
        GuestChangeRequest request,
        bool snapshot,
        CancellationToken cancellationToken
    )
    {
        if (string.IsNullOrWhiteSpace(PlainText.Stripped(title)))
        {
            throw new WrongStateException("The title is blank. Say what the change does.", "title")
            {
                Kind = StateErrorKind.Permanent,
            };
        }

        var readsFiles = request.Files.Count > 0 && PlanFileAccess.Request();
        if (!readsFiles)
        {
            files.RequireWritablePaths(request.Files);
            // Nothing else would show before the approval that the guest cannot be reached.
            await scripts.QueryAsync(handle, GuestChangeShell.Ping, cancellationToken);
        }

        var writes = readsFiles ? await files.PlanAsync(handle, request.Files, new(), cancellationToken) : [];
        var diffs = readsFiles
            ? writes.ConvertAll(write => write.Diff)
            : [.. request.Files.Select(PlanBlocks.ForArguments)];
        if (diffs.Count == 0 && request.Script is null)
        {
            throw new WrongStateException($"The files in {handle.Guest.DisplayName} already have this content.")
            {
                Kind = StateErrorKind.AlreadyDone,
            };
        }

        var config = await handle.ReadConfigAsync(cancellationToken);
        var obstacle = SnapshotRules.FindObstacle(handle, config);
        // The undo restores files without a snapshot.
        var hasSnapshot = snapshot && request.Script is not null && obstacle is null;
        List<PlanWarning> warnings = [.. ListWarnings(request)];
        if (hasSnapshot)
        {
            string[] uncovered =
            [
                .. GuestUpdatePlanner.FindExternalSettings(config.Settings),
                "network shares",
                "effects on other computers",
            ];
            warnings.Add(PlanWarning.Note($"The snapshot does not cover {DisplayFormat.List(uncovered)}."));
            warnings.Add(RestorePointRule.Describe("snapshot"));
            warnings.AddRange(await restorePoints.WarnOfReplacementAsync(handle, cancellationToken));
            warnings.AddRange(
                StorageSpace.WarnOfSnapshot(handle.Cluster.Current, handle.Guest.Node, GuestVolume.From(config))
            );
        }
        else if (request.Script is not null)
        {
            var cause = snapshot ? $", because {obstacle}" : "";
            warnings.Add($"No snapshot is taken{cause}. {NoSnapshotRisk}");
        }

        PlanBlock[] blocks = [.. diffs, .. PlanBlocks.ForCommands(request)];
        return new()
        {
            Summary = $"Apply “{title}” inside {handle.DisplayName}, as root.",
            Blocks = blocks,
            Changes = [.. ListRows(request, blocks, diffs.Count > 0)],
            WarningDetails = warnings,
            Binds = [.. writes.Select(write => write.Binding)],
            BindsOnlyState = true,
            WithoutSnapshot = !hasSnapshot,
            SnapshotTitle = title,
            Undo = DescribeUndo(request, diffs.Count > 0, hasSnapshot),
        };
    }

    /// <summary>
    /// Without an ID, it selects and binds the newest change. It binds no file, because the record decides which contents
    /// the files may have and get.
    /// </summary>
    public async Task<PreparedChangeUndo> PlanUndoAsync(
        GuestHandle handle,
        string? id,
        CancellationToken cancellationToken
    )
    {
        var (change, undo) = await store.GetUndoAsync(handle, id, cancellationToken);
        var summary = $"Undo “{change.Title}” inside {handle.DisplayName}";
        if (!PlanFileAccess.Request())
        {
            return new(new() { Summary = $"{summary}." }, change.Id);
        }

        var writes = await files.PlanRestoreAsync(handle, undo.Files, cancellationToken);
        if (writes.Count == 0)
        {
            throw new WrongStateException(
                $"The files in {handle.Guest.DisplayName} already have their earlier content."
            )
            {
                Kind = StateErrorKind.AlreadyDone,
            };
        }

        var snapshot = change.Snapshot is null
            ? ""
            : $" Rolling back to snapshot {change.Snapshot} of {Timestamps.Format(change.StartedAt)} reverses them, but discards all data written since.";
        var plan = new Plan
        {
            Summary = $"{summary}: revert {Plural.Format(writes.Count, "file")}.",
            Headline = summary,
            Blocks = CreateUndoBlocks(writes, undo.Reload),
            Binds = id is null ? [change.Id.ToString()] : [],
            WarningDetails =
            [
                .. undo.HadScript ? (PlanWarning[])[$"The other effects of the change's script remain.{snapshot}"] : [],
                .. from write in writes
                where write.NeedsCopy
                select PlanWarning.Note(
                    $"{write.Write.RealPath} was edited while the change ran. A copy is kept for 30 days in {ReplacedFileCopies.Folder}."
                ),
            ],
        };
        return new(plan, change.Id);
    }

    /// <summary>A script can rewrite a file so much that its diff does not fit, which must not prevent the undo.</summary>
    public static PlanBlock[] CreateUndoBlocks(List<PlannedWrite> writes, string? reload)
    {
        PlanBlock[] blocks = [.. writes.Select(write => write.Diff), .. PlanBlocks.ForReload(reload)];
        return PlanBlock.AreTooLong(blocks)
            ?
            [
                .. writes.Select(write => PlanBlocks.ForRestore(write.Write, null, null)),
                .. PlanBlocks.ForReload(reload),
            ]
            : blocks;
    }

    private static IEnumerable<Change> ListRows(GuestChangeRequest request, PlanBlock[] blocks, bool hasFiles)
    {
        foreach (var check in request.Checks.Where(check => check.Kind is not GuestCheckKind.Command))
        {
            yield return new("Check", null, GuestChangeChecker.Describe(check));
        }

        var newLines = blocks.SelectMany(block =>
            block.Lines.Where(line => block.Kind is PlanBlockKind.Script || line.StartsWith('+'))
        );
        if (newLines.SelectMany(GeneratedPasswords.ListNames).Distinct().ToList() is [_, ..] names)
        {
            yield return new(
                "Generated passwords",
                null,
                $"{string.Join(", ", names)} (you can view them once, within a day)"
            );
        }

        var restores = hasFiles && request.RestoreOnFailure;
        yield return new("After a failure", null, restores ? DescribeRestore(request) : "leave the guest as it is");
        if ((request.Script ?? request.Reload) is not null)
        {
            yield return new("Time limit of each command", null, Durations.FormatSeconds(request.Timeout))
            {
                IsDetail = true,
            };
        }
    }

    private static IEnumerable<PlanWarning> ListWarnings(GuestChangeRequest request)
    {
        var commands = GuestChangeRequest.ListCommands(request.Script, request.Reload, request.Checks);
        foreach (
            var warning in commands
                .SelectMany(command => ShellTools.GetWarnings(CommandPolicy.Read(command, null, null)))
                .Distinct()
        )
        {
            yield return warning;
        }

        if (request.Checks.Count == 0)
        {
            yield return "The change has no check, so Jarvis cannot verify that it works.";
        }

        if (request.Compare)
        {
            yield return PlanWarning.Note(
                "The change fails if a service, container or port stops working. Containers that a restart of Docker stops are started again."
            );
        }
    }

    private static string DescribeRestore(GuestChangeRequest request) =>
        request.Reload is null ? "restore the files" : "restore the files and repeat the reload command";

    private static string? DescribeUndo(GuestChangeRequest request, bool hasFiles, bool hasSnapshot)
    {
        const string Rollback = "roll back to the snapshot (jarvis-…), which discards all data written since";
        return (hasFiles, HasScript: request.Script is not null) switch
        {
            (true, false) => DescribeRestore(request),
            (true, true) when hasSnapshot => $"{DescribeRestore(request)}; for the script's effects, {Rollback}",
            (true, true) => $"{DescribeRestore(request)}; the script's effects remain",
            _ => hasSnapshot ? Rollback : null,
        };
    }
}
