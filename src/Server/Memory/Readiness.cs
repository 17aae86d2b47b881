using System.Threading.Channels;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Memory;

/// <summary>Does beforehand what a model's first words would wait for: makes the meanings of pieces, and measures what is remembered as it
/// is written. Where no model is ever told of a memory it does nothing, and the encoder is not loaded for it.</summary>
internal sealed partial class Readiness(Memories memories, Recall recall, Meanings meanings, ILogger<Readiness> log)
    : BackgroundService
{
    private readonly TaskCompletionSource _wanted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Channel<bool> _written = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    /// <summary>From now on.</summary>
    public void Want()
    {
        if (_wanted.TrySetResult())
        {
            _written.Writer.TryWrite(true);
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        memories.Written += () =>
        {
            if (_wanted.Task.IsCompleted || meanings.WasPrepared)
            {
                _written.Writer.TryWrite(true);
            }
        };
        return Task.WhenAll(PrepareAsync(stoppingToken), MeasureAsync(stoppingToken));
    }

    private async Task PrepareAsync(CancellationToken cancellationToken)
    {
        await _wanted.Task.WaitAsync(cancellationToken);
        await Task.Factory.StartNew(
            () => meanings.Prepare(cancellationToken),
            cancellationToken,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
    }

    private async Task MeasureAsync(CancellationToken cancellationToken)
    {
        await foreach (var _ in _written.Reader.ReadAllAsync(cancellationToken))
        {
            try
            {
                await recall.MeasureAsync(cancellationToken);
            }
            catch (Exception e) when (e is SqliteException or IOException)
            {
                LogUnmeasured(e.Message);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The meaning of the newest memories is not measured; they are found by their words alone until it is tried again, within an hour. {Why}"
    )]
    private partial void LogUnmeasured(string why);
}
