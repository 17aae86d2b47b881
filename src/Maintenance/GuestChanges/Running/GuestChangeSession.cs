using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Updates;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>A change or undo that is running. It stores each stage before that begins, so that a report after a crash is accurate.</summary>
internal sealed class GuestChangeSession(
    GuestHandle handle,
    ToolRun run,
    LongRun longRun,
    GuestChange change,
    GuestChangeStore store
)
{
    private const int MaxProgressLength = 200;

    /// <summary>The output of the detached processes that have ended.</summary>
    private string _earlierOutput = "";

    public GuestHandle Handle => handle;

    public ToolRun Run => run;

    public GuestChange Change { get; private set; } = change;

    /// <summary>The redacted output of the latest detached process.</summary>
    public string Output { get; private set; } = "";

    public async Task BeginAsync(GuestChangeStage stage, string progress, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        await SaveAsync(Change with { Stage = stage, Message = progress });
        longRun.BeginStage(progress);
    }

    public async Task SaveAsync(GuestChange updated)
    {
        await store.UpdateAsync(updated, _earlierOutput + Output);
        Change = updated;
    }

    public void BeginOutput() => (_earlierOutput, Output) = (_earlierOutput + Output, "");

    public async Task ReportAsync(DetachedStatus status)
    {
        var output = GuestOutput.Clean(status.Output, isComplete: status.ExitCode is not null, run.Redact);
        if (output == Output || output.Length == 0)
        {
            return;
        }

        Output = output;
        run.Progress($"{Change.Message} {GuestOutput.GetEnd(output.TrimEnd().Split('\n')[^1], MaxProgressLength)}");
        try
        {
            await SaveAsync(Change);
        }
        catch (DbException)
        {
            // The next stage stores the output too.
        }
    }
}
