using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Clears the approval passphrase on behalf of <c>jarvis keyword reset</c>. The command only leaves a signal file, because
/// the audit log has a single writer.
/// </summary>
internal sealed partial class PassphraseResetWatcher(
    DataFolder folder,
    SafetyKernel kernel,
    ILogger<PassphraseResetWatcher> log,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "passphrase resets")
{
    internal const string SignalFileName = "keyword-reset";

    protected override TimeSpan Period => TimeSpan.FromSeconds(5);

    protected override TimeSpan FirstDelay => TimeSpan.Zero;

    // Not the demo clock, because the user who ran the command waits in real time.
    protected override TimeProvider Clock => AlignedClock.Instance;

    protected override Task TickAsync(CancellationToken cancellationToken)
    {
        ProcessSignalFile();
        return Task.CompletedTask;
    }

    internal void ProcessSignalFile()
    {
        var file = folder.File(SignalFileName);
        if (!System.IO.File.Exists(file))
        {
            return;
        }

        try
        {
            if (kernel.Keyword.ForgetAtHost())
            {
                LogCleared();
            }

            System.IO.File.Delete(file);
        }
        catch (Exception e) when (e is StoreUnavailableException or IOException or UnauthorizedAccessException)
        {
            LogClearFailed(e.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The approval passphrase was cleared from the command line; an administrator can set a new one in Settings"
    )]
    private partial void LogCleared();

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not clear the approval passphrase. {Reason}")]
    private partial void LogClearFailed(string reason);
}
