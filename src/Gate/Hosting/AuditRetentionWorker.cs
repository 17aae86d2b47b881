using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Gate.Hosting;

/// <summary>Deletes the audit text of old read-only calls, if a retention is configured.</summary>
internal sealed class AuditRetentionWorker(
    SafetyKernel kernel,
    IOptions<GateOptions> options,
    TimeProvider time,
    WorkerSupervisor supervisor
) : PeriodicWorker(supervisor, "audit log retention")
{
    /// <summary>Tool calls wait while a batch is deleted.</summary>
    private const int BatchSize = 2_000;

    private static readonly TimeSpan MaxClockDrift = TimeSpan.FromDays(1);

    private readonly DateTimeOffset _startedAt = time.GetUtcNow();
    private readonly long _startTimestamp = time.GetTimestamp();

    protected override TimeSpan Period => TimeSpan.FromDays(1);

    protected override TimeSpan FirstDelay => TimeSpan.FromMinutes(10);

    protected override Task WorkAsync(CancellationToken stoppingToken) =>
        options.Value.AuditReadTextDays == 0 ? Task.CompletedTask : base.WorkAsync(stoppingToken);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        // If the wall clock has drifted from the monotonic clock, it is or was wrong, so nothing is deleted.
        var now = time.GetUtcNow();
        if ((now - _startedAt - time.GetElapsedTime(_startTimestamp)).Duration() > MaxClockDrift)
        {
            return;
        }

        while (
            kernel.Audit.DeleteReadTextsBefore(now.AddDays(-options.Value.AuditReadTextDays), BatchSize) == BatchSize
        )
        {
            cancellationToken.ThrowIfCancellationRequested();
            await Task.Yield();
        }
    }
}
