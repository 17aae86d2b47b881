using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Planning;

/// <summary>Records the results of a tool that has several targets or steps.</summary>
internal static class RunResults
{
    /// <summary>Runs the work for one target and records its result. An expected error fails only that target.</summary>
    public static async Task<TargetResult> RunTargetAsync(
        this ToolRun run,
        string target,
        Func<Task<TargetResult>> work
    )
    {
        run.Begin(target);
        TargetResult result;
        try
        {
            result = await work();
        }
        catch (Exception e)
            when (e is OutcomeUnknownException or ProxmoxException { Kind: ProxmoxFailure.OutcomeUnknown })
        {
            result = TargetResult.Unknown(target, e.Message);
        }
        catch (Exception e) when (IsExpectedFailure(e))
        {
            run.AddFixCommands(e.GetFixCommands());
            result = TargetResult.Failed(target, e.Message);
        }

        run.Record(result);
        return result;
    }

    /// <summary>Lists the guests that the plan has left out, for a caller that has not seen the plan.</summary>
    public static void RecordExclusions(this ToolRun run, IEnumerable<GuestView> guests)
    {
        var skipped = run.Plan!.WarningDetails.Select(warning => warning.Skipped).OfType<SkippedGuest>();
        foreach (var (guest, reason) in guests.Join(skipped, g => g.Vmid, s => s.Vmid, (g, s) => (g, s.Reason)))
        {
            run.Record(TargetResult.Excluded(guest.DisplayName, reason));
        }
    }

    /// <summary>
    /// Records that the steps before <paramref name="failed"/> have succeeded. Call it before throwing that step's error,
    /// so that the run ends as partly done.
    /// </summary>
    public static void RecordFailedStep(this ToolRun run, IReadOnlyList<string> steps, int failed)
    {
        run.Expect("Completed", "step", steps);
        foreach (var step in steps.Take(failed))
        {
            run.Record(TargetResult.Done(step));
        }

        run.Begin(steps[failed]);
    }

    private static bool IsExpectedFailure(Exception error) =>
        error
            is TaskFailedException
                or WrongStateException
                or ProxmoxException
                or ShellFailedException
                or InvalidOperationException
                or DbException;
}
