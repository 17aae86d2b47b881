using Microsoft.Extensions.Hosting.Systemd;

namespace Jarvis.Platform.Core;

/// <summary>
/// Reports the server's start and shutdown to the log and to systemd. Unlike the framework's lifetimes, it leaves signals
/// to the command, which also handles those that arrive before the host has started.
/// </summary>
internal sealed partial class ServerLifetime(
    IHostApplicationLifetime lifetime,
    ILogger<ServerLifetime> logger,
    ISystemdNotifier? notifier = null
) : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        lifetime.ApplicationStarted.Register(() =>
        {
            LogStarted();
            notifier?.Notify(ServiceState.Ready);
        });
        lifetime.ApplicationStopping.Register(() =>
        {
            LogStopping();
            notifier?.Notify(ServiceState.Stopping);
        });
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    [LoggerMessage(Level = LogLevel.Information, Message = "Jarvis has started")]
    private partial void LogStarted();

    [LoggerMessage(Level = LogLevel.Information, Message = "Jarvis is shutting down")]
    private partial void LogStopping();
}
