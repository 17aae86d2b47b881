using System.Threading.Channels;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Memory;

/// <summary>Does beforehand what a model's first words would wait for: makes the meanings of pieces, and measures what is remembered as it
/// is written. Where no model is ever told of a memory it does nothing, and the encoder is not loaded for it.</summary>
internal sealed partial class Readiness(Memories memories, Recall recall, Meanings meanings, ILogger<Readiness> log) : BackgroundService
{
    private readonly TaskCompletionSource _wanted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Channel<bool> _written = Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    /// <summary>From now on.</summary>
    public void Want() => _wanted.TrySetResult();

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await _wanted.Task.WaitAsync(stoppingToken);
        memories.Written += () => _written.Writer.TryWrite(true);
        await MeasureAsync(stoppingToken);
        await Task.Factory.StartNew(() => meanings.Prepare(stoppingToken), stoppingToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        await foreach (var _ in _written.Reader.ReadAllAsync(stoppingToken)) await MeasureAsync(stoppingToken);
    }

    private async Task MeasureAsync(CancellationToken cancellationToken)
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

    [LoggerMessage(Level = LogLevel.Warning, Message = "The newest memories are found by their words alone for now. {Why}")]
    private partial void LogUnmeasured(string why);
}
