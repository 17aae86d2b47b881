using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Updates;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Runs an approved change or undo. It starts each detached process at most once, and never rolls back a snapshot.</summary>
internal sealed class GuestChangeRunner(
    FileWritePlanner files,
    GuestChangeShell shell,
    DetachedGuestRunner detached,
    GuestChangeChecker checker,
    GuestChangeStore store,
    GuestSnapshotLock guestLock,
    LongRunTracker runs,
    TimeProvider time
)
{
    private const int MaxQuotedLength = 500;
    private const int MaxQuotedRestoreLength = 150;
    private const string NotRecreated =
        "No checked container was recreated, so the checks do not show that the changed Compose file applies.";

    private static readonly LongRunKind RunKind = new("guest change");

    public async Task<GuestChange> ChangeAsync(
        GuestHandle handle,
        string title,
        GuestChangeRequest request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        using var hold = await guestLock.AcquireAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        var passwords = new GeneratedPasswords();
        var writes = await files.PlanAsync(handle, request.Files, passwords, cancellationToken);
        if (!writes.Select(write => write.Binding).SequenceEqual(run.Plan!.Binds))
        {
            throw new WrongStateException(
                $"A file in {handle.Guest.DisplayName} has changed since the plan. Nothing was changed."
            );
        }

        var script = request.Script is null ? null : passwords.Fill(request.Script);
        var change = CreateRecord(handle, title, writes, run) with { Passwords = [.. passwords.Values.Keys] };
        var work = new GuestWork(
            change.GetProcessId(GuestChangeStage.Apply),
            [.. writes.Select(write => write.Write)],
            request.Reload,
            request.Timeout
        )
        {
            Script = script,
            Shell = request.Shell,
        };
        var undo = new GuestChangeUndo(
            [.. work.Writes.Select(FileBackup.Create)],
            request.Reload,
            request.Timeout,
            HadScript: request.Script is not null
        );
        using var longRun = runs.Begin(RunKind, change.Cluster, run, change.Id);
        await store.AddAsync(change, run.Plan.Blocks, undo, passwords.Values);
        var session = new GuestChangeSession(handle, run, longRun, change, store);
        return await RunAsync(
            session,
            work,
            () => ApplyChangeAsync(session, request, work, undo, cancellationToken),
            cancellationToken
        );
    }

    public async Task<GuestChange> UndoAsync(
        GuestHandle handle,
        Guid id,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        using var hold = await guestLock.AcquireAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        var (original, undo) = await store.GetUndoAsync(handle, id.ToString(), cancellationToken);
        var writes = await files.PlanRestoreAsync(handle, undo.Files, cancellationToken);
        var change = CreateRecord(handle, $"Undo: {original.Title}", writes, run) with { Undoes = original.Id };
        var processId = change.GetProcessId(GuestChangeStage.Apply);
        var work = new GuestWork(processId, ReplacedFileCopies.AddTo(writes, processId), undo.Reload, undo.Timeout);
        var copies = ReplacedFileCopies.Describe(writes, processId);
        using var longRun = runs.Begin(RunKind, change.Cluster, run, change.Id);
        await store.AddAsync(
            change,
            GuestChangePlanner.CreateUndoBlocks(writes, undo.Reload),
            undo: null,
            passwords: null
        );
        var session = new GuestChangeSession(handle, run, longRun, change, store);
        return await RunAsync(session, work, ApplyUndoAsync, cancellationToken);

        async Task<Ending> ApplyUndoAsync()
        {
            var exitCode = await RunInGuestAsync(
                session,
                work,
                GuestChangeStage.Apply,
                "Restoring the files.",
                cancellationToken
            );
            var isRestored = await IsRestoredAsync(handle, undo, cancellationToken);
            if (isRestored)
            {
                await store.UpdateAsync(original with { UndoneBy = change.Id, CanUndo = false });
            }

            return DescribeFailure(session, exitCode, MaxQuotedLength) switch
            {
                { } failure when isRestored => new(
                    GuestChangeState.Failed,
                    TargetOutcome.PartlyDone,
                    UpdateText.JoinSentences("Restored the files.", copies, failure)
                ),
                { } failure => new(
                    exitCode is GuestChangeShell.Refused ? GuestChangeState.Unchanged : GuestChangeState.Failed,
                    TargetOutcome.Failed,
                    failure
                ),
                _ when isRestored => new(
                    GuestChangeState.Verified,
                    TargetOutcome.Done,
                    UpdateText.JoinSentences($"Restored {Plural.Format(writes.Count, "file")}.", copies)
                )
                {
                    Verification = Verification.Verified("the files have their earlier content"),
                },
                _ => new(
                    GuestChangeState.Failed,
                    TargetOutcome.Failed,
                    "The files were written, but reading them does not show their earlier content."
                ),
            };
        }
    }

    private static string? DescribeFailure(GuestChangeSession session, int exitCode, int maxQuotedLength) =>
        GuestChangeShell.DescribeFailure(exitCode) is { } failure
            ? $"{failure} Output: {GuestOutput.GetEnd(session.Output, maxQuotedLength)}"
            : null;

    private static Ending Conclude(GuestChangeRequest request, GuestVerification result)
    {
        if (result.Status is ServiceCheckStatus.Passing)
        {
            var passed = $"{Plural.Format(request.Checks.Count, "check")} passed";
            return new(
                GuestChangeState.Verified,
                TargetOutcome.Done,
                UpdateText.JoinSentences($"{passed}.", result.Detail)
            )
            {
                Verification = Verification.Verified(passed),
            };
        }

        return new(GuestChangeState.NotVerified, TargetOutcome.Done, result.Detail)
        {
            Verification =
                request.Checks.Count == 0
                    ? Verification.Unverifiable("the change has no check")
                    : Verification.NotConfirmed(result.Detail),
        };
    }

    private GuestChange CreateRecord(GuestHandle handle, string title, List<PlannedWrite> writes, ToolRun run) =>
        new()
        {
            Id = Guid.NewGuid(),
            AuditId = run.AuditId,
            Cluster = handle.Cluster.Key,
            Vmid = handle.Vmid,
            Title = PlainText.Shown(run.Redact(title), 200),
            Message = "Preparing the change.",
            StartedAt = time.GetUtcNow(),
            RequestedBy = ActorNames.GetLabel(run.Caller.Actor, run.Caller.Person, showKeyName: false),
            ApprovedBy = run.ApprovedBy ?? run.Caller.Person,
            Files = [.. writes.Select(write => PlainText.Escaped(write.Write.Path))],
            Snapshot = run.Snapshot,
        };

    /// <summary>Stores and reports the end. A run that is stopped, or whose result is unknown, is left to the reconciler.</summary>
    private async Task<GuestChange> RunAsync(
        GuestChangeSession session,
        GuestWork work,
        Func<Task<Ending>> apply,
        CancellationToken cancellationToken
    )
    {
        var target = session.Handle.Guest.DisplayName;
        session.Run.Expect("Changed", "guest", [target]);
        session.Run.Begin(target);
        try
        {
            var ending = await ApplyOrDiscardAsync();
            var message = session.Run.Redact(ending.Message);
            var ended = session.Change.Finish(ending.State, message, time.GetUtcNow());
            await session.SaveAsync(ended with { CanUndo = ended.CanUndo && !ending.IsGuestGone });
            if (ending.Verification is { } verification)
            {
                session.Run.Report(verification);
            }

            session.Run.Record(new(target, ending.Outcome, message));
        }
        catch (Exception e) when (e is not OutcomeUnknownException && !cancellationToken.IsCancellationRequested)
        {
            throw new OutcomeUnknownException($"The result of the change in {target} is unknown. {e.Message}", e);
        }

        foreach (var stage in session.Change.ListProcessStages())
        {
            await detached.RemoveAsync(session.Handle, session.Change.GetProcessId(stage), cancellationToken);
        }

        return session.Change;

        async Task<Ending> ApplyOrDiscardAsync()
        {
            try
            {
                return await apply();
            }
            catch (Exception e)
                when (session.Change.Stage is GuestChangeStage.Prepare && !cancellationToken.IsCancellationRequested)
            {
                await shell.TryDiscardAsync(session.Handle, work.Id, cancellationToken);
                return new(GuestChangeState.Unchanged, TargetOutcome.Failed, $"Nothing was changed. {e.Message}");
            }
            catch (GuestGoneException e)
            {
                return new(GuestChangeState.Failed, TargetOutcome.Failed, $"{e.Message} The change has ended.")
                {
                    IsGuestGone = true,
                };
            }
        }
    }

    private async Task<Ending> ApplyChangeAsync(
        GuestChangeSession session,
        GuestChangeRequest request,
        GuestWork work,
        GuestChangeUndo undo,
        CancellationToken cancellationToken
    )
    {
        var handle = session.Handle;
        var baseline = await checker.RecordAsync(handle, request, cancellationToken);
        var oldContainers = await checker.IdentifyContainersAsync(handle, request, cancellationToken);
        var exitCode = await RunInGuestAsync(
            session,
            work,
            GuestChangeStage.Apply,
            "Applying the change.",
            cancellationToken
        );
        var failure = DescribeFailure(session, exitCode, MaxQuotedLength);
        if (exitCode is GuestChangeShell.Refused)
        {
            return new(GuestChangeState.Unchanged, TargetOutcome.Failed, failure!);
        }

        // Only a command can have changed a file on behalf of Jarvis. Any later edit is a user's.
        var hasRunCommands =
            (request.Script ?? request.Reload) is not null && exitCode is not GuestChangeShell.PartlyWritten;
        if (hasRunCommands)
        {
            undo = await RecordFinalHashesAsync(session, undo, cancellationToken);
        }

        GuestVerification? result = null;
        if (failure is null)
        {
            await session.BeginAsync(GuestChangeStage.Check, "Checking the change.", cancellationToken);
            result = await checker.VerifyAsync(handle, request, baseline, session.Run.Redact, cancellationToken);
            await handle.RequireNotGoneAsync(cancellationToken);
            if (result.Status is ServiceCheckStatus.Failing)
            {
                var output = hasRunCommands ? $"Output: {GuestOutput.GetEnd(session.Output, MaxQuotedLength)}" : null;
                failure = UpdateText.JoinSentences(result.Detail, output);
            }
            else if (
                oldContainers is not null
                && oldContainers == await checker.IdentifyContainersAsync(handle, request, cancellationToken)
            )
            {
                result = new(ServiceCheckStatus.Unknown, NotRecreated);
            }
        }

        if (failure is null)
        {
            return Conclude(request, result!);
        }

        var hasScriptRun = undo.HadScript && exitCode is not GuestChangeShell.PartlyWritten;
        var remains = (hasScriptRun, session.Change.Snapshot) switch
        {
            (false, _) => null,
            (true, null) => "The script's effects remain.",
            (true, var name) =>
                $"The script's effects remain; rolling back to snapshot {name} reverses them, but discards newer data.",
        };
        if (undo.Files.Count == 0 || !request.RestoreOnFailure)
        {
            var hasFiles = undo.Files.Count > 0;
            var message = UpdateText.JoinSentences(hasFiles ? "The changed files were kept." : null, remains, failure);
            return new(GuestChangeState.Failed, hasFiles ? TargetOutcome.PartlyDone : TargetOutcome.Failed, message);
        }

        var (isRestored, error, copies) = await RestoreAsync(session, undo, cancellationToken);
        var outcome = (isRestored, IsAsBefore: error is null && remains is null) switch
        {
            (true, true) => TargetOutcome.Undone,
            (true, false) => TargetOutcome.Failed,
            _ => TargetOutcome.PartlyDone,
        };
        return new(
            isRestored ? GuestChangeState.Restored : GuestChangeState.Failed,
            outcome,
            UpdateText.JoinSentences(
                isRestored ? "The earlier files were restored." : "The earlier files could not be restored.",
                error,
                copies,
                remains,
                failure
            )
        );
    }

    private async Task<GuestChangeUndo> RecordFinalHashesAsync(
        GuestChangeSession session,
        GuestChangeUndo undo,
        CancellationToken cancellationToken
    )
    {
        List<FileBackup> backups = [];
        foreach (var file in undo.Files)
        {
            backups.Add(
                file with
                {
                    FinalHash = await files.TryReadHashAsync(session.Handle, file.RealPath, cancellationToken),
                }
            );
        }

        var updated = undo with { Files = backups };
        await store.UpdateUndoAsync(session.Change.Id, updated);
        return updated;
    }

    private async Task<(bool IsRestored, string? Error, string? Copies)> RestoreAsync(
        GuestChangeSession session,
        GuestChangeUndo undo,
        CancellationToken cancellationToken
    )
    {
        var id = session.Change.GetProcessId(GuestChangeStage.Restore);
        try
        {
            var writes = await files.PlanRestoreAsync(session.Handle, undo.Files, cancellationToken);
            var work = new GuestWork(id, ReplacedFileCopies.AddTo(writes, id), undo.Reload, undo.Timeout);
            var exitCode = await RunInGuestAsync(
                session,
                work,
                GuestChangeStage.Restore,
                "The change has failed. Restoring the files.",
                cancellationToken
            );
            var error = DescribeFailure(session, exitCode, MaxQuotedRestoreLength);
            return (
                await IsRestoredAsync(session.Handle, undo, cancellationToken),
                error is null ? null : $"(While restoring: {error})",
                exitCode is GuestChangeShell.Refused ? null : ReplacedFileCopies.Describe(writes, id)
            );
        }
        catch (Exception e)
            when (session.Change.Stage is not GuestChangeStage.Restore
                && (GuestAptRunner.IsCommandError(e) || e is PathRefusedException)
            )
        {
            await shell.TryDiscardAsync(session.Handle, id, cancellationToken);
            return (false, e.Message, null);
        }
    }

    private async Task<bool> IsRestoredAsync(
        GuestHandle handle,
        GuestChangeUndo undo,
        CancellationToken cancellationToken
    )
    {
        foreach (var file in undo.Files)
        {
            if (await files.TryReadHashAsync(handle, file.RealPath, cancellationToken) != FileWrite.Hash(file.Content))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns the exit code of the detached process. The session is at the given stage only if it may have started.</summary>
    private async Task<int> RunInGuestAsync(
        GuestChangeSession session,
        GuestWork work,
        GuestChangeStage stage,
        string progress,
        CancellationToken cancellationToken
    )
    {
        await shell.UploadAsync(session.Handle, work, cancellationToken);
        await session.Run.RequireAllowedAsync(
            session.Run.Targets.Select(touched => touched.State.Target),
            cancellationToken
        );
        var earlier = session.Change;
        await session.BeginAsync(stage, progress, cancellationToken);
        session.BeginOutput();
        var command = work.ToCommand();
        try
        {
            await detached.StartAsync(session.Handle, command, cancellationToken);
        }
        catch (ShellFailedException)
        {
            await session.SaveAsync(earlier);
            throw;
        }

        return (await detached.WaitAsync(session.Handle, command, session.ReportAsync, cancellationToken)).ExitCode;
    }

    private sealed record Ending(GuestChangeState State, TargetOutcome Outcome, string Message)
    {
        public Verification? Verification { get; init; }

        public bool IsGuestGone { get; init; }
    }
}
